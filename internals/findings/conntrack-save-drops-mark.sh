#!/bin/bash
# 'conntrack -L -o save' prints entries as commands for 'conntrack --load-file'. These accept a mark,
# but the saved lines have none. After a save and a load, every connection has the mark 0.
# Hurt: gateways that route or filter by connection mark. Read the marks from the default output.
. "$(dirname "$0")/lib.sh"
packages conntrack=1:1.4.7-1+b2

mark() { conntrack -L 2>/dev/null | grep -o 'mark=[0-9]*'; }

look() {
  conntrack -I -p udp -s 10.0.9.1 -d 192.0.2.1 --sport 5000 --dport 53 -t 600 -m 7 2>/dev/null
  compare "the new entry" mark=7 mark=7 "$(mark)"
  conntrack -L -o save >/run/saved 2>/dev/null
  conntrack -F 2>/dev/null
  conntrack --load-file /run/saved
  compare "the entry after a save and a load" mark=7 mark=0 "$(mark)"
}

machine look
