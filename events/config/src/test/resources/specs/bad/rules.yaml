# expect 22:79: the rule ends here; expected a value
# expect 23:58: '~' is unexpected here; expected an operator: < <= = != >= > (or lt lte eq ne gte gt)
# expect 24:65: a quote that is not closed; the same quote at both ends
# expect 25:62: the rule ends here; expected 'and', 'or' or ')'
# expect 26:61: a ')' without its '('; balance the parentheses
# expect 27:56: 'a' is unexpected here; expected 'defined' after 'not'
# expect 28:62: 'defined' is unexpected here; expected 'and', 'or' or the end of the rule
# expect 29:59: '2026-12-01' is unexpected here; expected a date with time and zone, for example 2026-12-01T00:00:00Z
# expect 30:64: 'ten' is unexpected here; expected a number
# expect 37:9: 'and' is unexpected here; expected a value
# expect 38:66: a range that is empty; the earlier instant first
# expect 39:57: '=' is unexpected here; expected < <= > >= or in_range, as for any date
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
constraints:
  - {type: location, group: front, score: 1, rule: "not defined ping or ping <"}
  - {type: location, group: front, score: 1, rule: 'ping ~ 3'}
  - {type: location, group: front, score: 1, rule: "zone eq 'it''s \"b"}
  - {type: location, group: front, score: 1, rule: (defined a}
  - {type: location, group: front, score: 1, rule: defined a)}
  - {type: location, group: front, score: 1, rule: not a}
  - {type: location, group: front, score: 1, rule: defined a defined b}
  - {type: location, group: front, score: 1, rule: date < 2026-12-01}
  - {type: location, group: front, score: 1, rule: a gt number ten}
  - type: location
    group: front
    score: 1
    rule: >
      defined a and
        defined b and c lt
        and d = 1
  - {type: location, group: front, score: 1, rule: date in_range 2027-01-01T00:00:00Z to 2026-01-01T00:00:00Z}
  - {type: location, group: front, score: 1, rule: date = 2027-01-01T00:00:00Z}
