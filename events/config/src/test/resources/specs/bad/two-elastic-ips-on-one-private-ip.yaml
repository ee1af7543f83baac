# expect 10:7: elastic-ip 'e2' would displace 'e1' from the primary private IP; one Elastic IP for each private IP: give one of them a secondary one of each node, as in 'private-ip: {node-a: 10.0.1.11, node-b: 10.0.2.11}'
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      e1: {type: elastic-ip, allocation: eipalloc-1}
      e2: {type: elastic-ip, allocation: eipalloc-2}
