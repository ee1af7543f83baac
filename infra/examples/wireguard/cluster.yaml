# A WireGuard tunnel to the site 192.168.50.0/24. Both nodes have the same wg0.conf.
cluster: wireguard
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa} # 10.0.1.10
  node-b: {instance: i-0bbb, interface: eni-0bbb} # 10.0.2.10

groups:
  gateway:
    resources:
      public: {type: elastic-ip, allocation: eipalloc-0ccc}
      site: {type: route, destination: 192.168.50.0/24, tables: [rtb-0aaa]}
      tunnel:
        type: systemd
        unit: wg-quick@wg0
        # The unit has no process to watch, so check hosts at the remote site. At least one
        # host must answer.
        monitor: {tcp: ["192.168.50.1:443", "192.168.50.2:443"], interval: 2s}
        stop-timeout: 3s
