cluster: nat
fence: terminate
pools:
  nat: {auto-scaling-group: nat instances}
groups:
  nat:
    resources:
      default: {type: route, destination: 0.0.0.0/0, tables: [rtb-1], fallback: nat-1}
constraints:
  - {type: location, group: nat, rule: zone eq eu-central-1a, score: 50}
