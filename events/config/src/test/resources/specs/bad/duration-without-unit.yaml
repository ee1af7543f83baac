# expect 11:23: 'interval' of heartbeat has no unit: 1; a whole number with its unit: ms, s, m, h or d, for example 500ms
# expect 11:35: 'timeout' of heartbeat has no unit: 5; a whole number with its unit: ms, s, m, h or d, for example 500ms
# expect 12:18: 'window' of limits has no unit: 3600; a whole number with its unit: ms, s, m, h or d, for example 500ms
# expect 13:29: 'failure-timeout' of defaults has no unit: 0; a whole number with its unit: ms, s, m, h or d, for example 500ms
# expect 18:58: 'stop-timeout' of process 's' has no unit: 3; a whole number with its unit: ms, s, m, h or d, for example 500ms
# expect 18:81: 'interval' of monitor is not a duration: '1.5s'; a whole number with its unit: ms, s, m, h or d, for example 500ms
# expect 18:96: 'timeout' of monitor is not a duration: '1 s'; a whole number with its unit: ms, s, m, h or d, for example 500ms
# expect 19:59: 'start-timeout' of process 't' is not a duration: '1h30m'; a whole number with its unit: ms, s, m, h or d, for example 500ms
# expect 19:80: 'stop-timeout' of process 't' is not a duration: '-1s'; a whole number with its unit: ms, s, m, h or d, for example 500ms
cluster: web
heartbeat: {interval: 1, timeout: 5}
limits: {window: 3600}
defaults: {failure-timeout: 0}
nodes: {a: {}}
groups:
  front:
    resources:
      s: {type: process, command: [serve], stop-timeout: 3, monitor: {interval: 1.5s, timeout: 1 s}}
      t: {type: process, command: [serve], start-timeout: 1h30m, stop-timeout: -1s}
