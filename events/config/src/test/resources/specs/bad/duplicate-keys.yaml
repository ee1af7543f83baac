# expect 5:1: 'cluster' appears twice in the spec, first at 4:1; each key once
# expect 10:26: 'type' appears twice in resource 's', first at 10:11; each key once
# expect 11:7: 's' appears twice in the resources of group 'front', first at 10:7; each key once
cluster: web
cluster: web2
nodes: {a: {}}
groups:
  front:
    resources:
      s: {type: process, type: systemd, command: [serve]}
      s: {type: process, command: [serve]}
