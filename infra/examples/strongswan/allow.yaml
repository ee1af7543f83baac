# Add this to beacon_settings. Do not edit beacon.yaml on a node, because the next
# enrollment would fail.
allow:
  commands:
    - [/usr/sbin/swanctl, --stats]
    - [/usr/lib/handoff-beacon/forwards, 10.0.9.10, "192.168.50.1:443"]
