#!/bin/bash
# A route's metric can be locked, so that the kernel keeps an MTU and does not discover another one.
# "ip route show" prints the lock. "ip -json route show" prints the same text for a locked and an
# unlocked route, so a tool that copies or restores routes from the JSON silently unlocks them.
# Hurt: failover scripts that add a copy of the default route with another source. Use netlink.
. "$(dirname "$0")/lib.sh"
packages iproute2=6.1.0-3

look() {
  local unlocked
  ip link add eth0 type veth peer name eth1
  ip link set eth0 up
  ip link set eth1 up
  ip address add 10.0.0.2/24 dev eth0
  ip route add default via 10.0.0.1 mtu 1400
  unlocked=$(ip -json route show default)
  ip route replace default via 10.0.0.1 mtu lock 1400
  compare "the text" "mtu lock 1400" "mtu lock 1400" "$(ip route show default | grep -o 'mtu.*1400')"
  compare "the JSON, against that without a lock" "differs" "is the same" \
    "$([ "$(ip -json route show default)" = "$unlocked" ] && echo "is the same" || echo differs)"
}

machine look
