#!/bin/bash
# Without cidr_netmask, IPaddr2 takes the prefix from the routing table, and does so again for each
# action. If someone adds a narrower route that covers the address, the monitor looks for the
# address with that route's prefix, and reports it as not running although nothing has removed it.
# Hurt: Pacemaker restarts the group. Routes that only set a source address are enough.
# Remedy: always set cidr_netmask.
. "$(dirname "$0")/lib.sh"
packages resource-agents=1:4.12.0-2

look() {
  local ok="0 (success)"
  interface eth0 10.0.0.2/24
  compare "start" "$ok" "$ok" "$(agent IPaddr2 start ip=10.0.0.50)"
  compare "monitor" "$ok" "$ok" "$(agent IPaddr2 monitor ip=10.0.0.50)"
  ip route add 10.0.0.0/25 dev eth0 src 10.0.0.50
  compare "monitor with a route to half of the subnet" "$ok" "7 (not running)" \
    "$(agent IPaddr2 monitor ip=10.0.0.50)"
  compare "the same with cidr_netmask" "$ok" "$ok" \
    "$(agent IPaddr2 monitor ip=10.0.0.50 cidr_netmask=24)"
}

machine look
