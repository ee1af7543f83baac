# expect 5:3: the names of nodes 'lb' and 'LB' differ in case only; OCI's policies ignore case, so each could read orders of the other
cluster: web
nodes:
  lb: {instance: ocid1.instance.oc1.x.a}
  LB: {instance: ocid1.instance.oc1.x.b}
groups: {g: {resources: {s: {type: systemd, unit: httpd}}}}
