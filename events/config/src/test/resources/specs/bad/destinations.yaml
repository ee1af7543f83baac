# expect 13:38: '10.9.0.1/16' has bits set beyond its prefix, so no route table shows it; did you mean '10.9.0.0/16'?
# expect 14:38: '10.9/16' is not a destination; an IPv4 or IPv6 block such as 10.9.0.0/16 or 2001:db8::/32, or a prefix list pl-…
# expect 15:38: '10.9.0.0/33' is not a destination; an IPv4 or IPv6 block such as 10.9.0.0/16 or 2001:db8::/32, or a prefix list pl-…
# expect 16:38: '2001:db8::1/32' has bits set beyond its prefix, so no route table shows it; did you mean '2001:db8::/32'?
# expect 17:38: '2001:::/32' is not a destination; an IPv4 or IPv6 block such as 10.9.0.0/16 or 2001:db8::/32, or a prefix list pl-…
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      r1: {type: route, destination: 10.9.0.1/16, tables: [rtb-1]}
      r2: {type: route, destination: 10.9/16, tables: [rtb-1]}
      r3: {type: route, destination: 10.9.0.0/33, tables: [rtb-1]}
      r4: {type: route, destination: "2001:db8::1/32", tables: [rtb-1]}
      r5: {type: route, destination: "2001:::/32", tables: [rtb-1]}
