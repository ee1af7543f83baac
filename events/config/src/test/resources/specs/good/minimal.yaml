cluster: one
nodes:
  a:
groups:
  g:
    resources:
      s: {type: process, command: [sleep, 60]}
