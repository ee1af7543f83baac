#!/bin/bash
# 'conntrack -F -f ipv6' empties the table of IPv4 as well, although -f selects the family for -L and -D.
# Hurt: a script that resets IPv6 after a change of prefix ends all translated IPv4 connections.
# Use 'conntrack -D -f ipv6' instead.
. "$(dirname "$0")/lib.sh"
packages conntrack=1:1.4.7-1+b2

sources() { conntrack -L 2>/dev/null | awk '{ print $4 }' | xargs; }

fill() {
  conntrack -A -p udp -s 10.0.9.1 -d 192.0.2.1 --sport 5000 --dport 53 -t 600 2>/dev/null
  conntrack -A -p udp -s fd00::1 -d 2001:db8::1 --sport 5000 --dport 53 -t 600 2>/dev/null
}

look() {
  fill
  conntrack -D -f ipv6 >/dev/null 2>&1
  compare "what is left after -D -f ipv6" src=10.0.9.1 src=10.0.9.1 "$(sources)"
  fill
  conntrack -F -f ipv6 2>/dev/null
  compare "what is left after -F -f ipv6" src=10.0.9.1 "" "$(sources)"
}

machine look
