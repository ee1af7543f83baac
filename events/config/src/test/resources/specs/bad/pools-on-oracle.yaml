# expect 4:8: pool 'web' is on Oracle Cloud, where Handoff has no pools; list the instances under 'nodes'
cluster: c
pools:
  web: {auto-scaling-group: web}
groups:
  g:
    resources:
      ip: {type: public-ip, id: ocid1.publicip.oc1..a}
