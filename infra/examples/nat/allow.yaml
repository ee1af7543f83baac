# Added to /etc/handoff/beacon.yaml on each node.
allow:
  commands: [/usr/lib/handoff-beacon/nat/flows]
