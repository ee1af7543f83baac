# expect 12:7: elastic-ip 'e2' is the same address as 'e1'; use each address once per cluster
# expect 14:7: route 'r2' is the same address as 'r1'; use each address once per cluster
# expect 17:7: private-ip 'p2' is the same address as 'p1'; use each address once per cluster
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      e1: {type: elastic-ip, allocation: eipalloc-1}
      e2: {type: elastic-ip, allocation: eipalloc-1, private-ip: 10.0.0.9}
      r1: {type: route, destination: 10.9.0.0/16, tables: [rtb-1, rtb-2]}
      r2: {type: route, destination: 10.9.0.0/16, tables: [rtb-2]}
      r3: {type: route, destination: 10.8.0.0/16, tables: [rtb-2]}
      p1: {type: private-ip, address: 10.0.0.9}
      p2: {type: private-ip, address: 10.0.0.9}
