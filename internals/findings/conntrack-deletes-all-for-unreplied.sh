#!/bin/bash
# 'conntrack -L -u UNREPLIED' lists the entries that have seen no reply, and -u '!ASSURED' those that
# are not assured. With -D the same filters match every entry. The manual page names neither form,
# but both are accepted without a word.
# Hurt: an operator who lists the junk in a full table and then deletes "the same" ends all connections.
# Delete the listed entries one by one instead.
. "$(dirname "$0")/lib.sh"
packages conntrack=1:1.4.7-1+b2

ports() { conntrack -L "$@" 2>/dev/null | grep -o 'sport=500.' | cut -d = -f 2 | sort | xargs; }

look() {
  local filter
  for filter in UNREPLIED '!ASSURED'; do
    conntrack -F 2>/dev/null
    conntrack -I -p udp -s 10.0.9.1 -d 192.0.2.1 --sport 5001 --dport 53 -t 600 2>/dev/null
    conntrack -I -p udp -s 10.0.9.1 -d 192.0.2.1 --sport 5002 --dport 53 -t 600 -u SEEN_REPLY,ASSURED 2>/dev/null
    compare "the ports that -L -u $filter lists" 5001 5001 "$(ports -u "$filter")"
    conntrack -D -u "$filter" >/dev/null 2>&1
    compare "the ports that are left after -D -u $filter" 5002 "" "$(ports)"
  done
}

machine look
