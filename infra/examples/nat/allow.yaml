# Put this into beacon_settings. An edit of beacon.yaml on a node fails the next enroll.
allow:
  commands:
    - [/usr/lib/handoff-beacon/nat/flows, start]
    - [/usr/lib/handoff-beacon/nat/flows, stop]
    - [/usr/lib/handoff-beacon/nat/flows, monitor]
    - [/usr/lib/handoff-beacon/nat/flows, check]
