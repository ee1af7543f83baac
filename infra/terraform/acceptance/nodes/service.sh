# shellcheck shell=sh
# The service that fails over: it answers each request with the name of its machine.
mkdir -p /usr/local/lib/handoff-acceptance
cat >/usr/local/lib/handoff-acceptance/service.py <<'SERVICE'
import http.server
import socket


class Answer(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = (socket.gethostname() + "\n").encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *arguments):
        pass


http.server.ThreadingHTTPServer(("", 80), Answer).serve_forever()
SERVICE

cat >/etc/systemd/system/handoff-acceptance.service <<'UNIT'
[Unit]
Description=Service of the acceptance run

[Service]
ExecStart=/usr/bin/python3 /usr/local/lib/handoff-acceptance/service.py
# The port is open to the internet, so the service has no privilege but to bind it.
DynamicUser=yes
AmbientCapabilities=CAP_NET_BIND_SERVICE
CapabilityBoundingSet=CAP_NET_BIND_SERVICE
IPAddressDeny=169.254.169.254
UNIT
systemctl daemon-reload
