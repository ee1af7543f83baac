# expect 6:3: node 'b' has no 'interface' that elastic-ip 'eip' could move to; an interface: eni-… (AWS) or ocid1.vnic.… (OCI)
# expect 7:3: node 'c' has no 'interface' that elastic-ip 'eip' could move to; an interface: eni-… (AWS) or ocid1.vnic.… (OCI)
cluster: web
nodes:
  a: {interface: eni-1}
  b: {instance: i-2}
  c:
groups:
  front:
    resources:
      eip: {type: elastic-ip, allocation: eipalloc-1}
      s: {type: process, command: [serve]}
