# expect 7:1: unknown key 'isolation' in the spec; it is now called 'self-fencing'
# expect 11:42: unknown key 'standby-check' in systemd 'web'; it is now called 'backup-check'
cluster: shop
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
isolation: {after: 4s, do: stop}
groups:
  front:
    resources:
      web: {type: systemd, unit: nginx,  standby-check: [/usr/sbin/nginx, -t]}
