# A mail relay that receives and sends at one floating private IP. Both nodes are in 10.0.1.0/24.
cluster: postfix
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}

groups:
  relay:
    resources:
      postfix:
        type: systemd
        # On Debian 12, use postfix@-, because the 'postfix' unit stays active even after the
        # server has crashed.
        unit: postfix
        runs: everywhere
        monitor: {tcp: {server: 25, expect: '^220'}, interval: 2s}
        migration-threshold: 1
        start-timeout: 20s
        stop-timeout: 5s
      # The active node uses this source address for outbound connections.
      address: {type: private-ip, address: 10.0.1.50, prefix: 24, source: true}
