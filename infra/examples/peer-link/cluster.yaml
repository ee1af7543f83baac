# Two nodes whose beacons talk to each other, so that an outage of the store stops no service.
# Try it: ./handoff lab --scenario infra/examples/peer-link/scenario.yaml

cluster: peer-link

heartbeat: {interval: 1s, timeout: 12s}

# A node stops its services after six seconds without an answer from the store or from all peers.
self-fencing: {after: 6s, do: stop}

# A lost node is detected after two link timeouts. The default is 1s; 3s suits a busy laptop.
link: {timeout: 3s}

nodes:
  node-a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
  node-b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}

groups:
  web:
    migration-threshold: 3
    resource-stickiness: 200
    resources:
      address: {type: elastic-ip, allocation: eipalloc-0cccccccccccccccc}
      httpd:
        type: process
        command: [handoff-demo-server]
        port: 8080
        start-timeout: 20s
        stop-timeout: 2s
        monitor: {http: "http://127.0.0.1:8080/", interval: 5s, timeout: 4s}
