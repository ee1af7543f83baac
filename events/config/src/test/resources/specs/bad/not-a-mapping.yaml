# expect 2:1: the spec is a list; expected a mapping of keys to values
- cluster: web
