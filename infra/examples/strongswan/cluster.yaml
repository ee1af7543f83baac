# An IPsec tunnel to the site 192.168.50.0/24. Both nodes have the same swanctl.conf.
cluster: strongswan
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa} # 10.0.1.10
  node-b: {instance: i-0bbb, interface: eni-0bbb} # 10.0.2.10

groups:
  gateway:
    resources:
      public: {type: elastic-ip, allocation: eipalloc-0ccc}
      site: {type: route, destination: 192.168.50.0/24, tables: [rtb-0aaa]}
      ipsec:
        type: systemd
        unit: strongswan
        # The unit stays active when the daemon hangs or the tunnel is dead, so ask a host behind it.
        monitor: {tcp: "192.168.50.1:443", interval: 2s}
        # A frozen daemon is killed after this time.
        stop-timeout: 3s
