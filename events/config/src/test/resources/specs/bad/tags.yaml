# expect 12:9: alerts is a tagged mapping; expected a mapping of keys to values
# expect 13:8: 'fence' of the spec carries the tag '!custom'; a spec has no tags
# expect 14:14: 'constraints' of the spec is a tagged list; a list: - {type: location, …}
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
alerts: !topics {topic: arn:aws:sns:x}
fence: !custom none
constraints: !list []
