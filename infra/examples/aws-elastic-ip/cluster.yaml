# Two EC2 instances and an Elastic IP.
# The ids are placeholders: put your own here. On a local AWS API server the lab creates what it
# does not find:  ./handoff lab --scenario infra/examples/aws-elastic-ip/scenario.yaml \
#                   --cloud aws --endpoint http://127.0.0.1:5000
cluster: aws-elastic-ip

heartbeat: {interval: 500ms, timeout: 2s}

nodes:
  node-a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
  node-b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}

# A second web server does no harm, so a failover does not wait for an owner that is cut off.
self-fencing: {do: ignore}

groups:
  web:
    migration-threshold: 2
    resource-stickiness: 200
    resources:
      address: {type: elastic-ip, allocation: eipalloc-0123456789abcdef0}
      httpd:
        type: process
        command: [handoff-demo-server]
        port: 8080
        start-timeout: 20s
        stop-timeout: 2s
        monitor: {http: "http://127.0.0.1:8080/", interval: 500ms, timeout: 400ms}

alerts: {topic: "arn:aws:sns:us-east-1:123456789012:handoff-elastic-ip"}
