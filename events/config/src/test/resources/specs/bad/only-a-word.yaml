# expect 2:1: the spec is a single value; a mapping of keys to values
web
