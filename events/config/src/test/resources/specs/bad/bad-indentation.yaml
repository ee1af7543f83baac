# expect 3:7: this is not YAML: mapping values are not allowed here; check indentation, colons, quotes
cluster: web
 nodes:
  a: {}
