#!/bin/bash
# In a table of the family inet, 'nft list ruleset' leaves out the condition of
# 'meta nfproto ipv6 reject with tcp reset'. Loaded again, the rule resets IPv4 connections too.
# Hurt: a node without IPv6 service that sends clients to IPv4 at once, and whose rules are saved
# for the next boot or copied to its standby. Match 'ip6 saddr ::/0' instead.
. "$(dirname "$0")/lib.sh"
packages nftables=1.0.6-2+deb12u2

ipv4() {
  python3 -c '
import socket
server = socket.create_server(("127.0.0.1", 8080))
print("is refused" if socket.socket().connect_ex(("127.0.0.1", 8080)) else "connects")'
}

reload() {
  nft list ruleset >/run/saved
  nft flush ruleset
  nft -f /run/saved
}

rule() { nft "flush ruleset; table inet site { chain in { type filter hook input priority 0; tcp dport 8080 $1; }; }"; }

look() {
  rule 'meta nfproto ipv6 reject with tcp reset'
  compare "a client over IPv4" connects connects "$(ipv4)"
  reload
  compare "the same after a save and a load" connects "is refused" "$(ipv4)"
  rule 'ip6 saddr ::/0 reject with tcp reset'
  reload
  compare "the same with 'ip6 saddr ::/0'" connects connects "$(ipv4)"
}

machine look
