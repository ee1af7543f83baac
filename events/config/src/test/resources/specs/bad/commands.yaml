# expect 14:35: 'command' of process 's' is an empty list; at least one: [/path/to/program, argument]
# expect 15:36: 'command' of process 't' names no program; [/path/to/program]
# expect 16:43: an argument in 'command' of process 'u' is a list; text or a number
# expect 16:48: an argument in 'command' of process 'u' is a mapping; text or a number
# expect 16:56: an argument in 'command' of process 'u' is empty; text or a number
# expect 17:35: 'command' of process 'v' is a single value; a list: [/path/to/program, argument]
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: []}
      t: {type: process, command: [""]}
      u: {type: process, command: [serve, [x], {a: b}, null]}
      v: {type: process, command: serve --port 80}
