# expect 7:9: 'cluster' of the spec is empty; letters, digits and '-', at most 63
# expect 8:11: heartbeat is empty; expected a mapping of keys to values
# expect 9:8: nodes is empty; at least one node
# expect 10:9: groups is empty; at least one group
# expect 11:8: probes is empty; expected a mapping of keys to values
# expect 12:13: 'constraints' of the spec is empty; a list: - {type: location, …}
cluster:
heartbeat:
nodes: {}
groups: {}
probes:
constraints:
