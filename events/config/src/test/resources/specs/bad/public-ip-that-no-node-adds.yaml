# expect 8:10: public-ip 'p' has only one of 'private-ip' and 'prefix'; both, so that the beacon adds the private IP to the owner's interface, as in 'private-ip: 10.0.0.50, prefix: 24'
cluster: web
nodes:
  a: {interface: ocid1.vnic.oc1.x.a}
groups:
  front:
    resources:
      p: {type: public-ip, id: ocid1.publicip.oc1.x.1, private-ip: 10.0.0.5}
