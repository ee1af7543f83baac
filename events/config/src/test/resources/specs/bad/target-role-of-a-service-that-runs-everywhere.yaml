# expect 9:71: service 's' runs everywhere and has a target-role; such a service is neither started nor stopped with its group; take it out of the spec to stop it
cluster: web
nodes:
  a:
groups:
  front:
    resources:
      e: {type: process, command: [e], runs: everywhere}
      s: {type: process, command: [s], runs: everywhere, target-role: stopped}
