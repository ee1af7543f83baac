# expect 12:50: 'port' of process 's' cannot be '0'; a whole number from 1 to 65535
# expect 12:69: '70000' is not an endpoint; host:port, or a port alone for this machine, from 1 to 65535
# expect 12:83: 'host' is not an endpoint; host:port, or a port alone for this machine, from 1 to 65535
# expect 13:50: 'port' of process 't' cannot be '65536'; a whole number from 1 to 65535
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve], port: 0, monitor: [{tcp: 70000}, {tcp: host}]}
      t: {type: process, command: [serve], port: 65536}
