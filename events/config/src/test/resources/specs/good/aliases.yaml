# An anchor spares repetition; a few of them are welcome.
cluster: aliases
nodes:
  a: &machine {attributes: {zone: a}}
  b: *machine
groups:
  g:
    resources:
      one: {type: systemd, unit: one, monitor: &often {interval: 1s, timeout: &short 500ms}}
      two: {type: systemd, unit: two, stop-timeout: *short, monitor: *often}
