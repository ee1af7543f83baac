# The optional keys of a public IP, and of 'follows', which cannot be combined with a fence.
cluster: c
nodes:
  a: {instance: ocid1.instance.oc1.x.a, interface: ocid1.vnic.oc1.x.a}
  b: {instance: ocid1.instance.oc1.x.b, interface: ocid1.vnic.oc1.x.b}
groups:
  database:
    follows: {http: "http://127.0.0.1:8008/primary", interval: 3s, timeout: 1s}
    resources:
      public: {type: public-ip, id: ocid1.publicip.oc1.x.p, private-ip: 10.0.0.50, prefix: 24, source: true}
