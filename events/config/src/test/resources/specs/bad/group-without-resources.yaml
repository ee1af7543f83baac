# expect 10:16: the resources of group 'front' must not be empty; at least one resource
# expect 11:9: group 'back' has no 'resources'; 'resources' is required
# expect 12:8: group 'side' is empty; expected a mapping of keys to values
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources: {}
  back: {}
  side:
