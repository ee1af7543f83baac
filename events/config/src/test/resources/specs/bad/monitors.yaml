# expect 14:78: one monitor with http and tcp; one check each: write a list of monitors
# expect 15:54: monitor is a single value; expected a mapping of keys to values
# expect 15:61: monitor is a single value; expected a mapping of keys to values
# expect 16:53: 'monitor' of process 'u' is an empty list; at least one: {interval: 10s}
# expect 17:36: a monitor that checks nothing, as type external has no check of its own; one of http, tcp, udp, dns, haproxy, process, command
# expect 18:60: 'h:80/status' is not a URL that a monitor can get; http://host:port/path or https://…
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve], monitor: {http: "http://h/", tcp: 80}}
      t: {type: process, command: [serve], monitor: [check, it]}
      u: {type: process, command: [serve], monitor: []}
      v: {type: external, monitor: {interval: 3s}}
      w: {type: process, command: [serve], monitor: {http: "h:80/status"}}
