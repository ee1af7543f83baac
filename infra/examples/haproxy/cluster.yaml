# Check changes with 'handoff validate cluster.yaml'.
cluster: web

# The beacons also hear each other. They detect a lost node sooner and write fewer beats.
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
        # HAProxy's worker must answer 'show info' on its stats socket. A hang fails that; dead backends, TLS and a full maxconn do not.
        monitor: {haproxy: {}, interval: 1s}
        # A server that hangs is killed after this time.
        stop-timeout: 2s
        # With this line it runs on all nodes. Without it, it is stopped on the backup.
        runs: everywhere
        # The first failure moves the address. The server is restarted, and can take over again once it has passed for a minute.
        migration-threshold: 1
    # The other nodes connect to this port as a client would. It counts once it has passed.
    outside-check: {tcp: 80}
