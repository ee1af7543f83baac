# expect 10:11: resource 't' has a merge key '<<'; YAML 1.2 has none: write the keys out
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: &s {type: process, command: [serve]}
      t: {<<: *s, port: 80}
