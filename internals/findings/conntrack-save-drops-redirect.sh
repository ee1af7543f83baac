#!/bin/bash
# 'conntrack -L -o save' writes a translation only if it changes an address. For a connection of which
# only a port is translated, as by 'redirect to :8080', the loaded entry looks the same in
# 'conntrack -L', but translates nothing. The connection then breaks.
# Hurt: whoever carries the table over a restart or to a standby. Give such entries '-g ADDRESS:PORT'.
. "$(dirname "$0")/lib.sh"
packages conntrack=1:1.4.7-1+b2 nftables=1.0.6-2+deb12u2

after() { # COMMAND: runs it while a redirected connection is open, and prints what became of that
  python3 - "$1" <<'END'
import socket, subprocess, sys
server = socket.create_server(("127.0.0.1", 8080))
client = socket.create_connection(("127.0.0.1", 80), 2)
accepted = server.accept()[0]
accepted.settimeout(2)
subprocess.run(sys.argv[1], shell=True, check=True, stderr=subprocess.DEVNULL)
try:
    client.send(b"works")
    print(accepted.recv(5).decode())
except OSError:
    print("is broken")
END
}

look() {
  nft 'table ip web { chain out { type nat hook output priority -100; tcp dport 80 redirect to :8080; }; }'
  local save='conntrack -L -o save >/run/saved; conntrack -F' load='conntrack --load-file /run/saved'
  compare "the connection after a save and a load" works "is broken" "$(after "$save; $load")"
  conntrack -F 2>/dev/null
  compare "the same with -g in the saved line" works works \
    "$(after "$save; sed -i 's/ -r 127.0.0.1 -q 127.0.0.1/ -g 127.0.0.1:8080/; s/ --reply-port-[a-z]* [0-9]*//g' /run/saved; $load")"
}

machine look
