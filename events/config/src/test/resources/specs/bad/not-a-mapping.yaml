# expect 2:1: the spec is a list; a mapping of keys to values
- cluster: web
