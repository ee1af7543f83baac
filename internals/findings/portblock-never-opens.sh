#!/bin/bash
# An NFS cluster closes its port while the address moves: ocf:heartbeat:portblock with action=block
# comes first in the group, with action=unblock last. To remove its rule the agent looks for "DROP
# tcp" in what "iptables -n -L" prints. iptables 1.8.9, and only that, prints "DROP 6". So the
# agent finds no rule, leaves it in place and reports success: the port stays closed, while the
# cluster reports no fault. Debian 12 ships just these two versions together.
# Hurt: all clients of the group, after an upgrade that changed no configuration.
. "$(dirname "$0")/lib.sh"
packages iptables=1.8.9-2 resource-agents=1:4.12.0-2
# The package's own script, which does not run here, makes this link.
ln -sf xtables-nft-multi "$folder/packages/usr/sbin/iptables"

look() {
  compare "rules after the start of action=block" 1 1 "$(act start block >/dev/null; rules)"
  compare "iptables names the protocol" tcp 6 \
    "$(iptables -n -L INPUT | awk '$1 == "DROP" {print $2}')"
  compare "start of action=unblock" "0 (success)" "0 (success)" "$(act start unblock)"
  compare "rules after it" 0 1 "$(rules)"
  compare "monitor of action=unblock" "7 (not running)" "0 (success)" \
    "$(act monitor unblock)"
  compare "rules after its stop" 1 2 "$(act stop unblock >/dev/null; rules)"
}

act() { agent portblock "$1" protocol=tcp portno=2049 action="$2"; }

rules() { iptables -S INPUT | grep -c DROP || true; }

machine look
