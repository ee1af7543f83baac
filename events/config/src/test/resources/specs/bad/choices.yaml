# expect 7:31: 'do' of self-fencing cannot be 'reboots'; did you mean 'reboot'? (allowed: ignore, stop, reboot)
# expect 8:8: 'fence' of the spec cannot be 'on'; allowed: none, stop, terminate
# expect 14:18: 'target-role' of group 'front' cannot be 'start'; allowed: started, stopped
# expect 16:50: 'runs' of process 's' cannot be 'everwhere'; did you mean 'everywhere'? (allowed: active, everywhere)
# expect 16:80: 'on-fail' of monitor cannot be 'restrat'; did you mean 'restart'? (allowed: restart, stop, block, ignore, standby)
cluster: web
self-fencing: {after: 4s, do: reboots}
fence: on
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    target-role: start
    resources:
      s: {type: process, command: [serve], runs: everwhere, monitor: {on-fail: restrat}}
