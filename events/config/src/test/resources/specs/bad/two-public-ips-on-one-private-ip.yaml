# expect 10:7: public-ip 'p2' would conflict with 'p1' at the primary private IP; one public IP for each private IP: give one of them a 'private-ip'
cluster: web
nodes:
  a: {interface: ocid1.vnic.oc1.x.a}
  b: {interface: ocid1.vnic.oc1.x.b}
groups:
  front:
    resources:
      p1: {type: public-ip, id: ocid1.publicip.oc1.x.1}
      p2: {type: public-ip, id: ocid1.publicip.oc1.x.2}
      p3: {type: public-ip, id: ocid1.publicip.oc1.x.3, private-ip: 10.0.0.5, prefix: 24}
