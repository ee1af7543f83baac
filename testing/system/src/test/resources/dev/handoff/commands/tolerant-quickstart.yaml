# The quickstart's cluster, with timeouts that a busy build machine does not reach.
cluster: quickstart
heartbeat: {interval: 500ms, timeout: 6s}
nodes:
  node-a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
  node-b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}
# A second web server does no harm, so a failover does not wait for an owner that is cut off.
self-fencing: {do: ignore}
groups:
  web:
    migration-threshold: 2
    resource-stickiness: 200
    resources:
      address:
        type: elastic-ip
        allocation: eipalloc-0cccccccccccccccc
      httpd:
        type: process
        command: [handoff-demo-server]
        port: 8080
        stop-timeout: 2s
        monitor: {http: "http://127.0.0.1:8080/", interval: 500ms, timeout: 6s}
