# expect 2:1: the spec is a single value; expected a mapping of keys to values
web
