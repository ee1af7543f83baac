# expect 13:27: 'path' of probe 'var' cannot be 'var'; an absolute path, for example /run/haproxy.pid
# expect 14:31: there is no load average of 2 minutes; 1, 5 or 15, as the kernel keeps them
# expect 15:44: 'attempts' of probe 'ping' cannot be '0'; a whole number from 1 to 10
# expect 16:16: 'type' of probe 'disc' cannot be 'disc'; did you mean 'disk'? (allowed: ping, tcp, command, disk, load)
# expect 17:22: unknown key 'multiplier' in probe 'home'; allowed: type, path, interval, timeout, dampen
cluster: web
nodes: {a: {}, b: {}}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
probes:
  var: {type: disk, path: var}
  load: {type: load, minutes: 2}
  ping: {type: ping, hosts: [h], attempts: 0}
  disc: {type: disc}
  home: {type: disk, multiplier: 2}
