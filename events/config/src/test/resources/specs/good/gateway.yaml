cluster: gateway
nodes: {a: {interface: eni-1}, b: {interface: eni-2}}
groups:
  left:
    resources:
      first: {type: elastic-ip, allocation: eipalloc-1}
      six: {type: private-ip, address: "2001:DB8:0:0::0010", prefix: 64}
  right:
    resources:
      second: {type: elastic-ip, allocation: eipalloc-2, private-ip: {a: 10.0.1.11, b: 10.0.2.11}}
      services:
        type: external
        monitor:
          - {udp: {server: 3478, send: "\0\x01\xff", expect: '^\x01\x01'}}
          - {dns: {name: example.com}}
          - {dns: {server: "[::1]:5353", name: example.com, type: MX, answer: 10 mail.example.com}}
          - {http: {url: "https://localhost/", tls: {ca: /tls/ca.pem, certificate: /tls/c.pem, key: /tls/k.pem}}}
