# expect 9:19: elastic-ip 'e2' would displace 'e1' from the primary private IP when both groups run on one node; one Elastic IP for each private IP: give one of them a secondary one of each node, as in 'private-ip: {node-a: 10.0.1.11, node-b: 10.0.2.11}'
# expect 11:19: elastic-ip 'e4' would displace 'e3' from 10.0.2.11 when both groups run on one node; one Elastic IP for each private IP: give one of them a secondary one of each node, as in 'private-ip: {node-a: 10.0.1.11, node-b: 10.0.2.11}'
# expect 12:19: 'private-ip' of elastic-ip 'e5' has no address for node 'b'; a private IP of each node's interface
# expect 13:19: 'private-ip' of elastic-ip 'e6' names 'bb', which is not a node; did you mean 'b'? (allowed: a, b)
cluster: web
nodes: {a: {interface: eni-1}, b: {interface: eni-2}}
groups:
  f: {resources: {e1: {type: elastic-ip, allocation: eipalloc-1}}}
  g: {resources: {e2: {type: elastic-ip, allocation: eipalloc-2}}}
  h: {resources: {e3: {type: elastic-ip, allocation: eipalloc-3, private-ip: {a: 10.0.1.11, b: 10.0.2.11}}}}
  i: {resources: {e4: {type: elastic-ip, allocation: eipalloc-4, private-ip: {a: 10.0.1.12, b: 10.0.2.11}}}}
  j: {resources: {e5: {type: elastic-ip, allocation: eipalloc-5, private-ip: {a: 10.0.1.13}}}}
  k: {resources: {e6: {type: elastic-ip, allocation: eipalloc-6, private-ip: {a: 10.0.1.14, bb: 10.0.2.14}}}}
