# A NAT gateway whose connections survive a failover.
cluster: nat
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
      default: {type: route, destination: 0.0.0.0/0, tables: [rtb-0aaa]}
      flows:
        type: command
        start: [/usr/lib/handoff-beacon/nat/flows, start]
        stop: [/usr/lib/handoff-beacon/nat/flows, stop]
        monitor: {command: [/usr/lib/handoff-beacon/nat/flows, monitor], interval: 2s, timeout: 2s}
        backup-check: [/usr/lib/handoff-beacon/nat/flows, check]
        start-timeout: 20s
        # Fail over at once. A local restart would not help.
        migration-threshold: 1
