# expect 6:8: 'fence: stop' does not work with a pool: EC2 cannot stop every spot instance, and Auto Scaling replaces a stopped one; fence: terminate
# expect 9:9: pool 'more' repeats another pool; each name and each Auto Scaling group once
# expect 13:7: 'private-ip' of elastic-ip 'ip' cannot name the members of a pool; no 'private-ip', or one that moves with the group

cluster: c
fence: stop
pools:
  web: {auto-scaling-group: web}
  more: {auto-scaling-group: web}
groups:
  g:
    resources:
      ip: {type: elastic-ip, allocation: eipalloc-1, private-ip: {web: 10.0.0.1}}
