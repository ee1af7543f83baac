# expect 11:61: 'http://:80/' is not a URL that a monitor can get; http://host:port/path or https://…
# expect 11:84: 'http://h:99999/' is not a URL that a monitor can get; http://host:port/path or https://…
# expect 11:111: 'http://h/a|b' is not a URL that a monitor can get; http://host:port/path or https://…
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve], monitor: [{http: "http://:80/"}, {http: "http://h:99999/"}, {http: "http://h/a|b"}]}
