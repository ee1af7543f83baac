# expect 17:57: unknown key 'send' in tcp; allowed: server, expect
# expect 18:47: unknown key 'send' in haproxy; allowed: socket
# expect 19:55: 'socket' of haproxy cannot be '/run/a\u000ab'; the absolute path of a socket, for example /run/haproxy/admin.sock
# expect 20:43: 'http://127.0.0.1:6379/\u000d\u000aFLUSHALL' is not a URL that a monitor can get; http://host:port/path or https://…
# expect 21:43: 'http://127.0.0.1:9999/;shutdown frontend web' is not a URL that a monitor can get; http://host:port/path or https://…
# expect 22:76: 'host' of http cannot be 'a\u000d\u000aFLUSHALL'; the name or address of a host
# expect 23:90: 'server-name' of tls of http cannot be 'a\u000ab'; a host name, for example www.example.com
# expect 24:49: 'name' of dns cannot be 'a\u000d\u000aFLUSHALL'; a name, for example example.com
# expect 25:63: '(' is not a regular expression: Unclosed group at character 2; a Java regular expression of at most 1000 characters, for example (?i)</ *html *>
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: external, monitor: {tcp: {server: 6379, send: "FLUSHALL\r\n"}}}
      t: {type: external, monitor: {haproxy: {send: shutdown frontend web}}}
      u: {type: external, monitor: {haproxy: {socket: "/run/a\nb"}}}
      v: {type: external, monitor: {http: "http://127.0.0.1:6379/\r\nFLUSHALL"}}
      w: {type: external, monitor: {http: "http://127.0.0.1:9999/;shutdown frontend web"}}
      x: {type: external, monitor: {http: {url: "http://127.0.0.1/", host: "a\r\nFLUSHALL"}}}
      y: {type: external, monitor: {http: {url: "https://127.0.0.1/", tls: {server-name: "a\nb"}}}}
      z: {type: external, monitor: {dns: {name: "a\r\nFLUSHALL"}}}
      e: {type: external, monitor: {tcp: {server: 25, expect: "("}}}
