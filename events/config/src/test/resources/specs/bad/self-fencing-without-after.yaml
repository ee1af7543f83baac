# expect 10:15: self-fencing has no 'after'; 'after' is required
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
self-fencing: {do: stop}
