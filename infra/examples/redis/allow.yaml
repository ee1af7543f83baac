# This goes into beacon_settings. 'handoff init' puts it there.
allow:
  commands: [[/usr/lib/handoff-beacon/redis-is-primary]]
