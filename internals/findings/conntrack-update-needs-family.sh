#!/bin/bash
# 'conntrack -U' fails with "Operation not supported" unless an address or -f reveals the family.
# The manual page says that -f is only required with -L, and -D works without it.
# Hurt: scripts that mark connections by protocol or port, for example to move them to another uplink.
# Add -f ipv4.
. "$(dirname "$0")/lib.sh"
packages conntrack=1:1.4.7-1+b2

mark_after() { # OPTION...
  conntrack -U -p udp --dport 53 --mark 7 "$@" >/dev/null 2>&1 || echo -n "an error, and "
  conntrack -L 2>/dev/null | grep -o 'mark=[0-9]*'
}

look() {
  conntrack -I -p udp -s 10.0.9.1 -d 192.0.2.1 --sport 5000 --dport 53 -t 600 2>/dev/null
  compare "-U -p udp --dport 53 --mark 7" mark=7 "an error, and mark=0" "$(mark_after)"
  compare "the same with -f ipv4" mark=7 mark=7 "$(mark_after -f ipv4)"
}

machine look
