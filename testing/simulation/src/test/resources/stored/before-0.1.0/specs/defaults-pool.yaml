# A pool instead of named nodes.
cluster: c
pools:
  web: {auto-scaling-group: web}
groups:
  web:
    resources:
      eip: {type: elastic-ip, allocation: eipalloc-1}
