# Added to /etc/handoff/beacon.yaml on each node.
allow:
  commands: [/usr/local/bin/redis-is-primary]
