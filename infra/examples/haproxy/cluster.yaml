# Check changes with 'handoff validate cluster.yaml'.
cluster: web

# The beacons exchange heartbeats directly, for faster failover and fewer cloud writes.
link: {}

nodes:
  node-a:
    instance: i-0aaa
    interface: eni-0aaa
  node-b:
    instance: i-0bbb
    interface: eni-0bbb

groups:
  # The resources of a group run on one node and start in this order.
  web:
    resources:
      address:
        type: elastic-ip
        allocation: eipalloc-0ccc
      haproxy:
        type: systemd
        unit: haproxy
        # Sends 'show info' to the stats socket to detect a hang. Dead backends, TLS and reaching maxconn do not affect this check.
        monitor: {haproxy: {}, interval: 1s}
        # A start that takes longer counts as failed.
        start-timeout: 20s
        # A server that hangs is killed after this time.
        stop-timeout: 500ms
        # Run the service on all nodes. By default, it is stopped on the backup.
        runs: everywhere
        # Fail over on the first failure. The service is restarted, and can take over again after being healthy for a minute.
        migration-threshold: 1
    # The other nodes test this port as clients. Once that has worked, a failure moves the group.
    outside-check: {tcp: 80}
