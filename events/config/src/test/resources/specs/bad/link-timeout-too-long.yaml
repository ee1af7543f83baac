# expect 4:7: a link timeout of 3s leaves a node too little time to fall back to the store; at most 2s, which is half of self-fencing.after
cluster: web
nodes: {a: {}, b: {}}
link: {timeout: 3s}
self-fencing: {after: 4s, do: stop}
groups:
  front:
    resources:
      s: {type: process, command: [serve], stop-timeout: 1s}
