# expect 10:9: this is not YAML: Global tag is not allowed: tag:yaml.org,2002:java.net.URL; check indentation, colons, quotes
cluster: web
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  front:
    resources:
      s: {type: process, command: [serve]}
alerts: !!java.net.URL {topic: x}
