# expect 3:18: this is not YAML: expected ',' or '}', but got :; check indentation, colons, quotes
cluster: web
alerts: {topic: x: y}
