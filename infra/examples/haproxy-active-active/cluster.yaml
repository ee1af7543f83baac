# Active-active over two zones: each node serves one Elastic IP, and both if the other fails.
cluster: two-addresses
link: {}

nodes:
  node-a: {instance: i-0aaa, interface: eni-0aaa} # 10.0.1.10 and 10.0.1.11
  node-b: {instance: i-0bbb, interface: eni-0bbb} # 10.0.2.10 and 10.0.2.11

groups:
  gateway:
    resources:
      public: {type: elastic-ip, allocation: eipalloc-0ccc}
  other:
    resources:
      second:
        type: elastic-ip
        allocation: eipalloc-0ddd
        private-ip: {node-a: 10.0.1.11, node-b: 10.0.2.11}

# These scores exceed the stickiness, so each address returns to its node.
constraints:
  - {type: location, group: gateway, node: node-a, score: 1000}
  - {type: location, group: other, node: node-b, score: 1000}
