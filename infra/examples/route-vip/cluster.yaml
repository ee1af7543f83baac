# Two EC2 instances in two zones that both have 192.168.1.1 on their loopback interface, and a route
# table that points to one of them. The source/destination check of both interfaces is off.
# Ported from Corosync and Pacemaker. Brackets show the original configuration.
# Table and destination are placeholders [ROUTE_TABLE_ID, DESTINATION_CIDR]: put your own here.
cluster: route-vip

heartbeat: {interval: 500ms, timeout: 5s}

# [crm configure rsc_defaults resource-stickiness="INFINITY" migration-threshold="1"]
defaults: {resource-stickiness: INFINITY, migration-threshold: 1, failure-timeout: 0s, when-all-fail: stop}

nodes:
  ip-10-0-0-192: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa, attributes: {zone: 1a}}
  ip-10-0-1-86: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb, attributes: {zone: 1c}}

groups:
  associate:
    resources:
      # [primitive associate-nat lsb:associate-nat, a script that called replace-route]
      vip: {type: route, destination: 192.168.1.1/32, tables: [rtb-0aaaaaaaaaaaaaaaa], loopback: true}
      # The service at 192.168.1.1 always runs on both nodes, so a failover is one call.
      nginx:
        type: systemd
        unit: nginx
        port: 80
        runs: everywhere
        stop-timeout: 3s
        monitor: {interval: 5s, timeout: 3s}
