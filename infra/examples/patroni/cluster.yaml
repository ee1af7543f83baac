# A floating private IP that follows Patroni's primary. Both nodes are in the subnet 10.0.1.0/24.
cluster: patroni
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}

groups:
  writer:
    # Only the primary returns HTTP 200. The body shows whether PostgreSQL is running.
    follows:
      http: {url: "http://127.0.0.1:8008/primary", body: '"state": "running"'}
      # On average, half of this interval is added to the downtime of a promotion.
      interval: 200ms
    resources:
      address: {type: private-ip, address: 10.0.1.50, prefix: 24}
