# expect 9:1: unknown key 'isolation' in the spec; it is now called 'self-fencing'
# expect 13:71: unknown key 'otherwise' in route 'default'; it is now called 'fallback'
# expect 14:42: unknown key 'standby-check' in systemd 'web'; it is now called 'backup-check'
# expect 15:1: unknown key 'beat' in the spec; it is now called 'heartbeat'
cluster: shop
nodes:
  a: {instance: i-1, interface: eni-1}
  b: {instance: i-2, interface: eni-2}
isolation: {after: 4s, do: stop}
groups:
  front:
    resources:
      default: {type: route, destination: 0.0.0.0/0, tables: [rtb-1], otherwise: nat-1}
      web: {type: systemd, unit: nginx,  standby-check: [/usr/sbin/nginx, -t]}
beat: {timeout: 40s}
