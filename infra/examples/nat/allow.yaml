# Add this to beacon_settings. Do not edit beacon.yaml on a node, because the next
# enrollment would fail.
allow:
  commands:
    - [/usr/lib/handoff-beacon/nat/flows, start]
    - [/usr/lib/handoff-beacon/nat/flows, stop]
    - [/usr/lib/handoff-beacon/nat/flows, monitor]
    - [/usr/lib/handoff-beacon/nat/flows, check]
