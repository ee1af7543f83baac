#!/bin/bash
# On EC2 a shared private address is moved by an API call, and ocf:heartbeat:IPaddr2 puts it on the
# interface. amazon-ec2-net-utils does so, too: each minute it adds all addresses that the metadata
# names, as /32. IPaddr2 removes only the one with its own prefix and then says "stopped", while
# the old node still has the other. Until the tool's next look, programs there that connect to the
# shared address reach their own machine: a replica follows its own stale database.
# A small server plays the metadata service. systemd-networkd's part is done by "ip address add".
. "$(dirname "$0")/lib.sh"
packages amazon-ec2-net-utils=2.3.0-3 resource-agents=1:4.12.0-2

look() {
  interface eth0 10.0.0.2/24
  ip address add 169.254.169.254/32 dev lo
  /usr/bin/python3 -c "$(metadata)" &
  sleep 1
  shared start >/dev/null
  bash -c '
    unitdir=/run/systemd/network lockdir=/run/lock reload_flag=/run/reload ether=02:00:00:00:00:01
    . /usr/share/amazon-ec2-net-utils/lib.sh
    create_ipv4_aliases eth0 "$ether"' >/run/log 2>&1
  local more
  more=$(sed -n 's/^Address=//p' /run/systemd/network/70-eth0.network.d/ec2net_alias.conf)
  compare "address that the tool adds" none 10.0.0.200/32 "${more:-none}"
  ip address add "$more" dev eth0
  compare "IPaddr2 stop" "0 (success)" "0 (success)" "$(shared stop)"
  compare "IPaddr2 monitor" "7 (not running)" "7 (not running)" "$(shared monitor)"
  compare "10.0.0.200 is reached at" "the other node" "this node" \
    "$(ip route get 10.0.0.200 | grep -q '^local' && echo "this node" || echo "the other node")"
}

shared() { agent IPaddr2 "$1" ip=10.0.0.200 cidr_netmask=24 nic=eth0; }

metadata() {
  cat <<'END'
from http.server import BaseHTTPRequestHandler, HTTPServer

class Metadata(BaseHTTPRequestHandler):
    def do_GET(self):
        known = self.path.endswith("/local-ipv4s")
        self.send_response(200 if known else 404)
        self.end_headers()
        self.wfile.write(b"10.0.0.2\n10.0.0.200" if known else b"")

    def do_PUT(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"token")

    def log_message(self, *arguments):
        pass

HTTPServer(("169.254.169.254", 80), Metadata).serve_forever()
END
}

machine look
