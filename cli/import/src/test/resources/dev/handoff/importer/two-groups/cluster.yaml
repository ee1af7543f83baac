# Imported from Pacemaker. Handoff's defaults apply to anything that is not written here.
# 'fill in' marks a placeholder, or something that was not carried over.
# Afterwards: handoff validate FILE
# Alerts go to the installation's topic. To use another one, add: alerts: {topic: …}

# fill in: cache-clone has no location that names a.example.com, b.example.com: it runs on every node, despite symmetric-cluster=false
# fill in: node b.example.com: standby=on: a state, not a setting: after 'handoff apply', handoff standby b.example.com
# fill in: property: maintenance-mode=true: a state, not a setting: after 'handoff apply', handoff maintenance on
# fill in: property: no-quorum-policy=stop: nodes do not vote, the controller decides alone; to have a node that is cut off stop its groups, set self-fencing: {do: stop}
cluster: two-groups
symmetric-cluster: false
defaults:
  resource-stickiness: 1
  migration-threshold: INFINITY
  failure-timeout: 0s
  when-all-fail: stop

# The controller powers off a node that is cut off, before another node starts its services.
fence: stop

# The beacons exchange heartbeats directly, for faster failover and fewer cloud writes.
link: {}

nodes:
  a.example.com:
    instance: i-FILL-IN-a.example.com       # fill in: the machine of a.example.com
    interface: eni-FILL-IN-a.example.com    # fill in: where addresses go on a.example.com
    attributes:
      rack: "1"
      zone: "east a"
  b.example.com:
    instance: i-FILL-IN-b.example.com       # fill in: the machine of b.example.com
    interface: eni-FILL-IN-b.example.com    # fill in: where addresses go on b.example.com

groups:
  db:
    priority: 10
    managed: false
    migration-threshold: 1
    failure-timeout: 10m
    resources:
      db:
        # fill in: db: multiple-active=block: there cannot be two owners: orders carry an epoch
        # fill in: location of db (l-gone): unknown node c.example.com
        # fill in: order of front then db (o-front-db): it forms a cycle with other constraints
        type: ocf
        agent: heartbeat:pgsql
        parameters:
          start_opt: "-p 5432 -c \"x=1\""
        monitor: [{interval: 30s, timeout: 20s, on-fail: standby}, {interval: 1m, timeout: 45s}]
        start-timeout: 2m
        stop-timeout: 2m
  front:
    # fill in: colocation of front with db (c-front-db): it is kept, but may choose another node now that cache is regrouped
    target-role: stopped
    resource-stickiness: 100
    resources:
      cache:
        type: systemd
        unit: memcached
        monitor: {interval: 1m, timeout: 45s}
        start-timeout: 45s
        stop-timeout: 45s
        runs: everywhere
        resource-stickiness: 0
      route:
        # fill in: route: every node has it on lo, so db cannot reach it from another node: if a service must, remove 'loopback' and let a service of the group add the address
        type: route
        destination: 192.168.1.1/32
        tables: [rtb-0a, rtb-0b]
        loopback: true
      proxy:
        type: systemd
        unit: haproxy
        monitor: {interval: 5s, timeout: 45s}
        start-timeout: 45s
        stop-timeout: 45s
        migration-threshold: 2
      agent:
        type: systemd
        unit: agentd
        monitor: {interval: 5s, timeout: 45s}
        start-timeout: 45s
        stop-timeout: 45s
        migration-threshold: 5

constraints:
  - {type: location, group: db, node: a.example.com, score: 50}
  - {type: location, group: front, rule: "zone = \"east a\"", score: 200}
  - {type: location, group: cache, rule: "defined #uname", score: 0}
  - {type: colocation, group: front, with: db, score: -INFINITY}
  - {type: order, first: db, then: front, mandatory: false}
