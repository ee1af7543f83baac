# expect 17:42: 'fe80::1' is not an IPv6 address of a subnet; a global or unique local address without a prefix, for example 2001:db8::10
# expect 18:59: 'prefix' of private-ip 'long' cannot be '64'; a whole number from 1 to 32, or none
# expect 19:71: '2001:db8::1' is not an IPv4 address; four numbers from 0 to 255, for example 10.0.0.10
# expect 23:19: udp has no 'server'; 'server' is required
# expect 24:39: 'send' of udp is not a datagram; at most 1200 characters from \x00 to \xff, one for each byte
# expect 24:52: '(' is not a regular expression: Unclosed group at character 2; a Java regular expression of at most 1000 characters, for example (?i)</ *html *>
# expect 25:26: 'name' of dns cannot be 'a b'; a name, for example example.com
# expect 25:39: 'type' of dns cannot be 'ANY'; A, AAAA, CNAME, MX, NS, PTR, SOA, SRV or TXT
# expect 26:45: 'tls' has a 'key' but no 'certificate'; both, or neither
# expect 26:51: 'key' of tls of http cannot be 'k.pem'; an absolute path, for example /run/haproxy.pid
# expect 27:45: 'ca' has no effect with 'verify: false'; one of them
cluster: web
nodes: {a: {interface: eni-1}}
groups:
  g:
    resources:
      local: {type: private-ip, address: "fe80::1"}
      long: {type: private-ip, address: 10.0.0.9, prefix: 64}
      eip: {type: elastic-ip, allocation: eipalloc-1, private-ip: {a: "2001:db8::1"}}
      s:
        type: external
        monitor:
          - {udp: {send: ping}}
          - {udp: {server: 123, send: "€", expect: "("}}
          - {dns: {name: "a b", type: ANY}}
          - {http: {url: "https://h/", tls: {key: k.pem}}}
          - {http: {url: "https://h/", tls: {verify: false, ca: /ca.pem}}}
