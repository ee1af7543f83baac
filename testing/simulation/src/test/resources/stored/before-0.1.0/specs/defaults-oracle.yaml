# The addresses of Oracle Cloud. With a prefix, the node also adds the address to its interface.
cluster: c
nodes:
  a: {instance: ocid1.instance.oc1.x.a, interface: ocid1.vnic.oc1.x.a}
  b: {instance: ocid1.instance.oc1.x.b, interface: ocid1.vnic.oc1.x.b}
groups:
  web:
    resources:
      public: {type: public-ip, id: ocid1.publicip.oc1.x.p}
      vip: {type: private-ip, address: 10.0.0.50, prefix: 24}
      route: {type: route, destination: 10.9.0.0/16, tables: [ocid1.routetable.oc1.x.t]}
