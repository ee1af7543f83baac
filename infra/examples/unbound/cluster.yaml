# A resolver at a floating private IP. Both nodes are in the subnet 10.0.1.0/24.
cluster: unbound
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}

groups:
  dns:
    resources:
      address: {type: private-ip, address: 10.0.1.50, prefix: 24}
      unbound:
        type: systemd
        unit: unbound
        runs: everywhere
        # Unbound answers 'localhost' itself, so a dead upstream server does not fail the check.
        monitor: {dns: {name: localhost}, interval: 1s}
        migration-threshold: 1
        start-timeout: 20s
        stop-timeout: 5s
