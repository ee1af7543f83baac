# expect 7:3: node 'b' is on OCI, but elastic-ip 'e' is on AWS; a cluster must be in one cloud
# expect 12:7: public-ip 'p' is on OCI, but elastic-ip 'e' is on AWS; a cluster must be in one cloud
# expect 13:7: route 'r' is on OCI, but elastic-ip 'e' is on AWS; a cluster must be in one cloud
cluster: web
nodes:
  a: {interface: eni-1}
  b: {interface: ocid1.vnic.x}
groups:
  front:
    resources:
      e: {type: elastic-ip, allocation: eipalloc-1}
      p: {type: public-ip, id: ocid1.publicip.x, private-ip: 10.0.0.5, prefix: 24}
      r: {type: route, destination: 10.9.0.0/16, tables: [rtb-1, ocid1.routetable.x]}
