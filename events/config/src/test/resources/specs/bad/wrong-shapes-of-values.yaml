# expect 23:14: 'managed' of group 'front' cannot be 'yes'; true or false
# expect 24:14: 'overlap' of group 'front' cannot be 'true' (the quotes make it text: remove them); true or false
# expect 25:18: 'target-role' of group 'front' cannot be 'Stopped'; did you mean 'stopped'? (allowed: started, stopped)
# expect 26:26: 'migration-threshold' of group 'front' is a list; a whole number from 0 to 1000000 or INFINITY
# expect 27:15: 'priority' of group 'front' is not a whole number: '1.5'; a whole number from -1000000 to 1000000
# expect 29:35: 'command' of process 's' is a single value; a list: [/path/to/program, argument]
# expect 29:55: 'environment' of process 's' is a list; expected a mapping of keys to values
# expect 29:71: 'directory' of process 's' is a number or boolean: 7; put it in quotes if it is meant as text
# expect 29:80: 'port' of process 's' is not a whole number: 'http'; a whole number from 1 to 65535
# expect 29:92: 'runs' of process 's' cannot be 'no'; allowed: active, everywhere
# expect 29:105: monitor is a single value; expected a mapping of keys to values
# expect 30:37: 'destination' of route 'r' is a list; text that is not empty
# expect 30:58: 'tables' of route 'r' is a single value; a list: [rtb-…]
# expect 31:10: resource 'x' is a single value; expected a mapping of keys to values
# expect 32:9: resource 'n' is empty; expected a mapping of keys to values
# expect 33:17: 'type' of resource 'v' is a mapping; one of elastic-ip, route, private-ip, public-ip, process, systemd, ocf, command, external
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    managed: yes
    overlap: "true"
    target-role: Stopped
    migration-threshold: [2]
    priority: 1.5
    resources:
      s: {type: process, command: serve, environment: [A], directory: 7, port: http, runs: no, monitor: 3s}
      r: {type: route, destination: [0.0.0.0/0], tables: rtb-1}
      x: fast
      n:
      v: {type: {}}
