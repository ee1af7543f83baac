# expect 9:71: service 'db' is external, so it fails only once in an outage; a migration-threshold of 1; to tolerate failed checks, raise 'fall' of its monitor
cluster: db
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
groups:
  web:
    resources:
      db: {type: external, monitor: {tcp: 5432}, migration-threshold: 3}
