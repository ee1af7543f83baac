# expect 11:71: both 'one' and 'two' want to be the source, but a node has only one; 'source: true' on one of them; bind a service to the other
# expect 12:60: private-ip 'bare' cannot be the source; 'prefix', so that the beacon adds the address to the owner's interface
cluster: db
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  relay:
    resources:
      one: {type: private-ip, address: 10.0.0.50, prefix: 24, source: true}
      two: {type: private-ip, address: 10.0.0.51, prefix: 24, source: true}
      bare: {type: private-ip, address: 10.0.0.52, source: true}
