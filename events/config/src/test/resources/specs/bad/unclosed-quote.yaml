# expect 4:1: this is not YAML: found unexpected end of stream; check indentation, colons, quotes
cluster: "web
nodes: {a: {}}
