# expect 13:10: command 's' has no 'monitor'; 'monitor' is required
# expect 14:58: 'monitor' of a service of type command has no command; an argument list, or {command: [/path/to/check], interval: 10s}
# expect 15:58: 'monitor' of command 'u' is an empty list; at least one: [/path/to/program, argument]
# expect 16:75: a monitor that checks nothing, as type command has no check of its own; one of http, tcp, udp, dns, haproxy, process, command
# expect 17:58: monitor is a single value; expected a mapping of keys to values
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: command, start: [a], stop: [b]}
      t: {type: command, start: [a], stop: [b], monitor: {tcp: 80}}
      u: {type: command, start: [a], stop: [b], monitor: []}
      v: {type: command, start: [a], stop: [b], monitor: [{command: [c]}, {interval: 3s}]}
      w: {type: command, start: [a], stop: [b], monitor: check}
