# Add this to beacon_settings. Do not edit beacon.yaml on a node, because the next
# enrollment would fail.
allow:
  commands:
    - [/usr/sbin/swanctl, --stats]
