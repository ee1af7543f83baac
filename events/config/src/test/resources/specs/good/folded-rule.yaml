cluster: rules
nodes:
  a: {attributes: {zone: a}}
groups:
  g:
    resources:
      s: {type: process, command: [serve]}
constraints:
  - type: location
    group: s
    score: 100
    rule: >-
      zone = a
        and (zone != 'b c' or date in_range 2026-12-01T00:00:00Z to 2026-12-02T00:00:00+01:00)
