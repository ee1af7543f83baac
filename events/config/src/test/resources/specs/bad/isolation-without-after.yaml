# expect 10:12: isolation has no 'after'; 'after' is required
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
isolation: {do: stop}
