# Two machines and one address. One machine holds the address and serves; the other waits.
# Try it: ./handoff lab --scenario infra/examples/quickstart/scenario.yaml

cluster: quickstart

# Each node sends a heartbeat twice a second. After four seconds without one, it counts as lost.
heartbeat: {interval: 500ms, timeout: 4s}

nodes:
  node-a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
  node-b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}

# A second web server does no harm, so a failover does not wait for an owner that is cut off.
self-fencing: {do: ignore}

groups:
  web:                          # everything in a group runs on the same machine
    migration-threshold: 2      # the first failure restarts the service, the second moves the group
    resource-stickiness: 200    # a healthy group stays, even when a lost node returns
    resources:                  # started from top to bottom, stopped from bottom to top
      address:                  # clients connect to this AWS Elastic IP
        type: elastic-ip
        allocation: eipalloc-0cccccccccccccccc
      httpd:                    # a program that the node starts and monitors
        type: process
        command: [handoff-demo-server]   # the lab puts its own web server here, and its own port
        port: 8080
        start-timeout: 20s
        stop-timeout: 2s
        monitor: {http: "http://127.0.0.1:8080/", interval: 2s, timeout: 2s}
