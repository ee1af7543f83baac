# expect 9:79: '10.9.0.0/16' is not one address, so it cannot be put on lo; 'loopback: true' with a destination such as 10.9.0.1/32 or 2001:db8::1/128
cluster: c
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  g:
    resources:
      way: {type: route, destination: 10.9.0.0/16, tables: [rtb-1], loopback: true}
      here: {type: route, destination: 10.9.0.1/32, tables: [rtb-1], loopback: true}
      httpd: {type: systemd, unit: httpd, monitor: {interval: 5s}}
