# A WireGuard tunnel to the site 192.168.50.0/24. Both nodes have the same wg0.conf.
cluster: wireguard
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa} # 10.0.1.10
  node-b: {instance: i-0bbb, interface: eni-0bbb} # 10.0.2.10

# A gateway gets no traffic without its address, so a second copy does no harm.
self-fencing: {do: ignore}

groups:
  gateway:
    resources:
      public: {type: elastic-ip, allocation: eipalloc-0ccc}
      site: {type: route, destination: 192.168.50.0/24, tables: [rtb-0aaa]}
      tunnel:
        type: systemd
        unit: wg-quick@wg0
        monitor:
          # The unit has no process to watch, so check remote hosts. At least one must answer.
          - {tcp: ["192.168.50.1:443", "192.168.50.2:443"], interval: 2s}
          # Check that this node would forward a connection from the client 10.0.9.10.
          - {command: [/usr/lib/handoff-beacon/forwards, 10.0.9.10, "192.168.50.1:443"], interval: 5s}
        start-timeout: 20s
        stop-timeout: 3s
