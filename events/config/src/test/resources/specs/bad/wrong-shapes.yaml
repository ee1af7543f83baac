# expect 12:10: 'cluster' of the spec is a list; letters, digits and '-', at most 63
# expect 13:12: heartbeat is a single value; expected a mapping of keys to values
# expect 14:15: self-fencing is a list; expected a mapping of keys to values
# expect 15:8: 'fence' of the spec is a mapping; one of none, stop, terminate
# expect 16:9: limits is a single value; expected a mapping of keys to values
# expect 17:11: defaults is a single value; expected a mapping of keys to values
# expect 18:8: nodes is a list; expected a mapping of keys to values
# expect 19:9: groups is a list; expected a mapping of keys to values
# expect 20:14: 'constraints' of the spec is a mapping; a list: - {type: location, …}
# expect 21:9: probes is a list; expected a mapping of keys to values
# expect 22:9: alerts is a single value; expected a mapping of keys to values
cluster: [web]
heartbeat: 2s
self-fencing: [stop]
fence: {stop: true}
limits: 3
defaults: none
nodes: [a, b]
groups: [front]
constraints: {type: order}
probes: [ping]
alerts: me@example.com
