# expect 6:3: node 'b' has no 'instance', which 'fence: stop' needs; an instance: i-… (AWS) or ocid1.instance.… (OCI)
cluster: web
fence: stop
nodes:
  a: {instance: i-1}
  b: {}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
