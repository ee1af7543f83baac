# nginx on one node at a time, behind an Elastic IP.
cluster: nginx
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}

# A second web server does no harm, so a failover does not wait for an owner that is cut off.
self-fencing: {do: ignore}

groups:
  web:
    # nginx does not bind to the address, so it may start while the address is still moving.
    overlap: true
    resources:
      public: {type: elastic-ip, allocation: eipalloc-0ccc}
      nginx:
        type: systemd
        unit: nginx
        # nginx itself answers this path, so a dead backend does not fail the check.
        monitor: {http: "http://127.0.0.1/alive", interval: 1s}
        backup-check: [/usr/sbin/nginx, -t]
        start-timeout: 20s
        # If nginx hangs, it is killed after this time. Keep the value higher than
        # worker_shutdown_timeout.
        stop-timeout: 3s
    outside-check: {tcp: 80}
