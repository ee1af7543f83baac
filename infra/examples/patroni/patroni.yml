# /etc/patroni/config.yml. setup.sh fills in the node's name and address, and the version.
scope: db
name: OWN-NAME
etcd3:
  host: 127.0.0.1:2379
restapi:
  listen: 0.0.0.0:8008
  # Never use the floating address here. The members must be able to reach each other
  # regardless of which member is the primary.
  connect_address: OWN-ADDRESS:8008
  # Requests that change the cluster need this login. Handoff's check only reads.
  authentication: {username: patroni, password: CHANGE-THIS-PASSWORD}

bootstrap:
  dcs:
    # This is the lowest ttl that Patroni allows. Downtime after a crash is about one ttl.
    ttl: 20
    loop_wait: 5
    retry_timeout: 5
    # If etcd is down, the primary keeps running as long as it can reach all other members.
    failsafe_mode: true
    # A commit waits for the replica, and only a replica that has every commit is promoted.
    synchronous_mode: true
    postgresql:
      use_pg_rewind: true
  initdb: [data-checksums]

postgresql:
  # Listen on all addresses, including the floating address.
  listen: 0.0.0.0:5432
  connect_address: OWN-ADDRESS:5432
  bin_dir: /usr/lib/postgresql/VERSION/bin
  data_dir: /var/lib/postgresql/VERSION/db
  authentication:
    superuser: {username: postgres, password: CHANGE-THIS-PASSWORD}
    replication: {username: replicator, password: CHANGE-THIS-PASSWORD}
  pg_hba:
    - host all all 127.0.0.1/32 scram-sha-256
    - host all all 10.0.0.0/16 scram-sha-256
    - host replication replicator 127.0.0.1/32 scram-sha-256
    - host replication replicator 10.0.0.0/16 scram-sha-256
