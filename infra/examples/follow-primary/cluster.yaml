# An address that follows a database's primary. The lab simulates the database.
cluster: db

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa}
  node-b: {instance: i-0bbb, interface: eni-0bbb}

groups:
  writer:
    follows: {http: "http://127.0.0.1:8008/primary"}
    resources:
      address: {type: private-ip, address: 10.0.1.50, prefix: 24}
