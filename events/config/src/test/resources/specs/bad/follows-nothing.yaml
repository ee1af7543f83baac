# expect 8:14: 'follows' has no check; one of http, tcp, udp, dns, haproxy, process, command
cluster: db
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  writer:
    follows: {interval: 1s}
    resources:
      address: {type: private-ip, address: 10.0.0.50, prefix: 24}
