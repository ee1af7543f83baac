cluster: web
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}

groups:
  web:
    resources:
      address: {type: private-ip, address: 10.0.1.50, prefix: 24}
      haproxy:
        type: systemd
        unit: haproxy
        monitor: {haproxy: {}, interval: 1s}
        start-timeout: 20s
        stop-timeout: 500ms
        # HAProxy must be able to start without the address. See 'bind' in
        # web.cfg.
        runs: everywhere
        migration-threshold: 1
    outside-check: {tcp: 80}
