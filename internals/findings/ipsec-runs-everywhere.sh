#!/bin/bash
# A cluster probes each resource on every node. ocf:heartbeat:ipsec reports "not running" only if
# "ipsec status" prints the word "unoriented" for the tunnel. On a node without the IPsec daemon
# nothing prints that, so the agent reports a running tunnel.
# Hurt: the cluster takes the tunnel for active on a node that cannot have one.
. "$(dirname "$0")/lib.sh"
packages resource-agents=1:4.12.0-2

look() {
  mkdir -p /etc/ipsec.d
  printf 'conn office\n\tleft=192.0.2.1\n\tright=192.0.2.2\n' >/etc/ipsec.d/office.conf
  compare "probe of a tunnel that was never started" "7 (not running) or 5 (not installed)" \
    "0 (success)" "$(agent ipsec monitor tunnel=office vip=192.0.2.1 confdir=/etc/ipsec.d)"
}

machine look
