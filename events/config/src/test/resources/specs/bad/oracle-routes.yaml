# expect 9:7: route 'six' cannot point '2001:db8::/64' to a node; on OCI only IPv4 blocks, such as 10.9.0.0/16
# expect 10:7: route 'list' cannot point 'pl-0123' to a node; on OCI only IPv4 blocks, such as 10.9.0.0/16
cluster: oracle
nodes:
  a: {interface: ocid1.vnic.oc1.x.a}
groups:
  front:
    resources:
      six: {type: route, destination: "2001:db8::/64", tables: [ocid1.routetable.oc1.x.t]}
      list: {type: route, destination: pl-0123, tables: [ocid1.routetable.oc1.x.t]}
      four: {type: route, destination: 10.9.0.0/16, tables: [ocid1.routetable.oc1.x.t]}
