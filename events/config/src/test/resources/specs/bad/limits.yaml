# expect 10:21: 'max-moves' of limits cannot be '0'; a whole number from 1 to 1000
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
limits: {max-moves: 0}
