# expect 2:10: this is not YAML: found undefined alias name; check indentation, colons, quotes
cluster: *name
