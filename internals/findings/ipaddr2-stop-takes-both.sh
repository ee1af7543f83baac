#!/bin/bash
# Two groups, each with a shared address of one subnet, on an interface without an address of its
# own there (a VLAN for shared addresses). Moving one group should leave the other alone. But the
# kernel makes the second address a "secondary" of the first and deletes both when the first goes,
# unless the sysctl promote_secondaries is 1. It is 0 by default, also on Debian 12, and
# ocf:heartbeat:IPaddr2 does not look at it: its stop succeeds.
# Hurt: the users of the group that was not moved, until its next monitor.
. "$(dirname "$0")/lib.sh"
packages resource-agents=1:4.12.0-2

look() {
  interface vlan5
  sysctl -qw net.ipv4.conf.all.promote_secondaries=0 net.ipv4.conf.vlan5.promote_secondaries=0
  shared start 192.0.2.10 >/dev/null
  shared start 192.0.2.11 >/dev/null
  compare "addresses after the start of both" \
    "192.0.2.10 192.0.2.11" "192.0.2.10 192.0.2.11" "$(addresses)"
  compare "IPaddr2 stop of 192.0.2.10" "0 (success)" "0 (success)" "$(shared stop 192.0.2.10)"
  compare "addresses after that" 192.0.2.11 none "$(addresses)"
  compare "IPaddr2 monitor of 192.0.2.11" "0 (success)" "7 (not running)" \
    "$(shared monitor 192.0.2.11)"
}

shared() { agent IPaddr2 "$1" ip="$2" cidr_netmask=24 nic=vlan5; }

addresses() {
  ip -4 -o address show dev vlan5 | awk '{sub("/.*", "", $4); print $4}' | xargs | sed 's/^$/none/'
}

machine look
