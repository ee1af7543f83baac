# Not a recipe of the manual: a server that waits for its requests for as long as it may.
cluster: graceful
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}

# A second web server does no harm, so a failover does not wait for an owner that is cut off.
self-fencing: {do: ignore}

groups:
  uploads:
    resources:
      address: {type: private-ip, address: 10.0.1.50, prefix: 24}
      server: {type: process, command: [/usr/bin/python3, /usr/local/lib/server.py], monitor: {tcp: 80}}
