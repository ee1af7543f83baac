# 'handoff init' adds this to beacon_settings for you.
allow:
  commands: [[/usr/lib/handoff-beacon/redis-is-primary]]
