# Two EC2 instances in two zones, an Elastic IP, and Apache as a load balancer behind it.
# Ported from Pacemaker. Brackets show the original configuration.
cluster: eip-apache

heartbeat: {interval: 500ms, timeout: 5s}

# [pcs resource defaults resource-stickiness="200" migration-threshold="2"]
defaults: {resource-stickiness: 200, migration-threshold: 2, failure-timeout: 0s, when-all-fail: stop}

nodes:
  srv-lb01: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa, attributes: {zone: 1a}}
  srv-lb02: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb, attributes: {zone: 1c}}

# A second web server does no harm, so a failover does not wait for an owner that is cut off.
self-fencing: {do: ignore}

groups:
  GP_LB:
    resources:
      # [ocf:heartbeat:eip, start timeout 60s, monitor every 10s, stop on-fail block]: the
      # controller moves the address, and retries until EC2 confirms the move. A node
      # needs no script, no permission and no timeout for that.
      res-eip: {type: elastic-ip, allocation: eipalloc-0cccccccccccccccc}
      # [systemd:httpd op monitor interval="5s" timeout="3s"]
      res-httpd:
        type: systemd
        unit: httpd
        port: 80
        stop-timeout: 3s
        monitor: {interval: 5s, timeout: 3s}

# [a resource agent that published to SNS]
alerts: {topic: "arn:aws:sns:ap-northeast-1:123456789012:failover"}
