# Optional mappings with as few keys as possible. Their readers have defaults of their own.
cluster: c
heartbeat: {}
link: {}
self-fencing: {}
limits: {}
defaults: {}
nodes: {a: {}, b: {}}
groups:
  web:
    resources:
      unit:
        type: systemd
        unit: httpd
        critical: false
        monitor:
          - {}
          - {http: {url: "https://localhost/", tls: {}}}
          - {http: {url: "http://localhost/", status: 204}}
