#!/bin/bash
# Two firewalls share their connections with conntrackd. Its sample configurations limit that with
# "Protocol Accept { TCP }". conntrackd looks the name up in /etc/protocols, which belongs to the
# package netbase, and Debian's conntrackd does not depend on that. Without the file it prints one
# warning, starts, and accepts no protocol at all. Minimal images and containers lack the file.
# Hurt: every connection at the first failover. Install netbase, or leave the filter out.
. "$(dirname "$0")/lib.sh"
packages conntrackd=1:1.4.7-1+b2 conntrack=1:1.4.7-1+b2

look() {
  interface eth0 10.0.0.1/24
  cat >/run/conntrackd.conf <<EOF
Sync {
  Mode FTFW { }
  UDP {
    IPv4_address 10.0.0.1
    IPv4_Destination_Address 10.0.0.2
    Port 3780
    Interface eth0
  }
}
General {
  LockFile /run/conntrackd.lock
  UNIX { Path /run/conntrackd.sock }
  Filter From Userspace { Protocol Accept { TCP } }
}
EOF
  conntrack -I -p tcp -s 10.0.9.1 -d 192.0.2.1 --sport 5000 --dport 443 --state ESTABLISHED \
    -u SEEN_REPLY,ASSURED -t 600 2>/dev/null
  echo 'tcp 6 TCP' >/etc/protocols
  compare "connections to share, with /etc/protocols" 1 1 "$(shared)"
  rm /etc/protocols
  compare "connections to share, without it" "1, or no start" 0 "$(shared)"
}

shared() {
  conntrackd -C /run/conntrackd.conf >/dev/null 2>&1 &
  until conntrackd -C /run/conntrackd.conf -s >/dev/null 2>&1; do
    kill -0 $! || return 0
    sleep 0.1
  done
  conntrackd -C /run/conntrackd.conf -i 2>/dev/null | grep -c 192.0.2.1 || true
  kill $!
  wait
}

machine look
