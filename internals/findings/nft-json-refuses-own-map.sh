#!/bin/bash
# 'nft -j -f' cannot load what 'nft -j list ruleset' prints if a map has values of several parts, as
# the usual map for port forwarding has: port -> address . port. The whole rule set is refused.
# Hurt: tools that back up or copy a gateway's rules as JSON. The text form loads.
. "$(dirname "$0")/lib.sh"
packages nftables=1.0.6-2+deb12u2

reload() { # OPTION...
  nft 'table ip gateway { map ports { type inet_service : ipv4_addr . inet_service; elements = { 80 : 10.0.9.1 . 8080 }; }; }'
  nft "$@" list ruleset >/run/saved
  nft flush ruleset
  nft "$@" -f /run/saved 2>&1 | grep -om 1 'Invalid map type' || nft list tables
}

look() {
  compare "saved and loaded as text" "table ip gateway" "table ip gateway" "$(reload)"
  compare "saved and loaded as JSON" "table ip gateway" "Invalid map type" "$(reload -j | head -n 1)"
}

machine look
