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
        # On Debian 12, write postfix@-. There 'postfix' stays active when the server has died.
        unit: postfix
        runs: everywhere
        monitor: {tcp: {server: 25, expect: '^220'}, interval: 2s}
        migration-threshold: 1
        stop-timeout: 5s
      # The owner opens its connections from this address.
      address: {type: private-ip, address: 10.0.1.50, prefix: 24, source: true}
