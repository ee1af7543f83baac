# expect 4:8: 'fence: terminate' needs a pool, because nothing would replace a node; fence: stop
# expect 10:73: a NAT gateway cannot take over '::/0'; 'fallback' on an IPv4 route that the nodes forward, such as 0.0.0.0/0
cluster: c
fence: terminate
nodes:
  a: {instance: i-1, interface: eni-1}
groups:
  g:
    resources:
      v6: {type: route, destination: "::/0", tables: [rtb-1], fallback: nat-1}
