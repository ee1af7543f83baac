cluster: oracle
nodes:
  a: {instance: ocid1.instance.oc1.x.a, interface: ocid1.vnic.oc1.x.a}
  b: {instance: ocid1.instance.oc1.x.b, interface: ocid1.vnic.oc1.x.b}
groups:
  vip:
    resources:
      inner: {type: private-ip, address: 10.0.0.9}
      outer: {type: public-ip, id: ocid1.publicip.oc1.x.p, private-ip: 10.0.0.10, prefix: 24}
      bare: {type: public-ip, id: ocid1.publicip.oc1.x.b}
      way: {type: route, destination: 10.9.0.0/16, tables: [ocid1.routetable.oc1.x.t]}
alerts: {topic: ocid1.onstopic.oc1.x.n}
