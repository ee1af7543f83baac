# expect 22:11: elastic-ip 'a1' has no 'allocation'; 'allocation' is required
# expect 23:11: route 'a2' has no 'destination'; 'destination' is required
# expect 23:11: route 'a2' has no 'tables'; 'tables' is required
# expect 24:11: private-ip 'a3' has no 'address'; 'address' is required
# expect 25:7: public-ip 'a4' is on OCI, but elastic-ip 'a1' is on AWS; a cluster must be in one cloud
# expect 25:11: public-ip 'a4' has no 'id'; 'id' is required
# expect 26:11: process 's1' has no 'command'; 'command' is required
# expect 27:11: systemd 's2' has no 'unit'; 'unit' is required
# expect 28:11: ocf 's3' has no 'agent'; 'agent' is required
# expect 29:11: command 's4' has no 'monitor'; 'monitor' is required
# expect 29:11: command 's4' has no 'start'; 'start' is required
# expect 29:11: command 's4' has no 'stop'; 'stop' is required
# expect 30:11: external 's5' has no 'monitor'; 'monitor' is required
# expect 31:11: resource 's6' has no 'type'; 'type' is required
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      a1: {type: elastic-ip}
      a2: {type: route}
      a3: {type: private-ip}
      a4: {type: public-ip}
      s1: {type: process}
      s2: {type: systemd}
      s3: {type: ocf}
      s4: {type: command}
      s5: {type: external}
      s6: {command: [x]}
