# Put this into beacon_settings. An edit of beacon.yaml on a node fails the next enroll.
allow:
  commands: [[/usr/sbin/nginx, -t]]
