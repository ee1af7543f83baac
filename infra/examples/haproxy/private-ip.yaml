# Check changes with 'handoff validate cluster.yaml'. Terraform reads this file, too.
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
        type: private-ip
        address: 10.0.1.50
        prefix: 24
      haproxy:
        type: systemd
        unit: haproxy
        # Check the service itself. A check that passes through to its backends fails on all nodes at once.
        monitor: {tcp: 80}
        # With this line it runs on all nodes. Without it, it is stopped on the standby.
        runs: everywhere
    # The other nodes connect to this port as a client would. It counts once it has passed.
    outside-check: {tcp: 80}
