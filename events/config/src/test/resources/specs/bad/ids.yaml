# expect 17:17: 'instance' of node 'a' cannot be 'srv1'; an instance: i-… (AWS) or ocid1.instance.… (OCI)
# expect 17:34: 'interface' of node 'a' cannot be 'eth0'; an interface: eni-… (AWS) or ocid1.vnic.… (OCI)
# expect 21:41: 'allocation' of elastic-ip 'e' cannot be '52.1.2.3'; the id of an Elastic IP's allocation: eipalloc-…
# expect 21:63: '10.0.0' is not an IPv4 address; four numbers from 0 to 255, for example 10.0.0.10
# expect 22:37: 'default' is not a destination; an IPv4 or IPv6 block such as 10.9.0.0/16 or 2001:db8::/32, or a prefix list pl-…
# expect 22:55: an element of 'tables' of route 'r' cannot be 'rt-1'; rtb-… (AWS) or ocid1.routetable.… (OCI)
# expect 23:38: '10.0.0.256' is not an IPv4 address; four numbers from 0 to 255, for example 10.0.0.10
# expect 23:58: 'prefix' of private-ip 'p' cannot be '33'; a whole number from 1 to 32, or none
# expect 24:7: public-ip 'o' is on OCI, but elastic-ip 'e' is on AWS; a cluster must be in one cloud
# expect 24:32: 'id' of public-ip 'o' cannot be '52.1.2.3'; the OCID of a reserved public IP: ocid1.publicip.…
# expect 24:54: 'ocid1.privateip.x' is not an IPv4 address; four numbers from 0 to 255, for example 10.0.0.10
# expect 25:32: 'unit' of systemd 'u' cannot be 'my unit'; the name of a systemd unit, for example httpd
# expect 26:29: 'agent' of ocf 'f' cannot be 'apache'; provider:agent, for example heartbeat:apache
# expect 27:17: 'topic' of alerts cannot be 'ops@example.com'; an SNS topic (arn:aws:sns:…) or an ONS topic (ocid1.onstopic.…)
cluster: web
nodes:
  a: {instance: srv1, interface: eth0}
groups:
  front:
    resources:
      e: {type: elastic-ip, allocation: 52.1.2.3, private-ip: 10.0.0}
      r: {type: route, destination: default, tables: [rt-1]}
      p: {type: private-ip, address: 10.0.0.256, prefix: 33}
      o: {type: public-ip, id: 52.1.2.3, private-ip: ocid1.privateip.x, prefix: 24}
      u: {type: systemd, unit: "my unit"}
      f: {type: ocf, agent: apache}
alerts: {topic: ops@example.com}
