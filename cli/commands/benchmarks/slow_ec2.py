"""Runs moto behind a proxy that delays each move of an Elastic IP."""
import contextlib
import http.client
import http.server
import os
import shutil
import socket
import subprocess
import threading
import time

TOOLS = os.environ.get("HANDOFF_TOOLS", "/opt/handoff-tools") + "/bin"


@contextlib.contextmanager
def slow_ec2(seconds):
    """Yields the URL of an AWS API on loopback, on which AssociateAddress takes so long."""
    program = shutil.which("moto_server", path=TOOLS + os.pathsep + os.environ["PATH"])
    if not program:
        raise SystemExit("moto_server is missing; .ci/install-tools installs it")
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]

    class Proxy(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers["Content-Length"]))
            if b"Action=AssociateAddress" in body and b"DryRun=true" not in body:
                time.sleep(seconds)
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port)) as connection:
                connection.request("POST", self.path, body, dict(self.headers))
                reply = connection.getresponse()
                content = reply.read()
            self.send_response(reply.status)
            self.send_header("Content-Type", reply.getheader("Content-Type"))
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        def log_message(self, *_):
            pass

    quiet = subprocess.DEVNULL
    with subprocess.Popen([program, "-H", "127.0.0.1", "-p", str(port)], stdout=quiet, stderr=quiet) as moto:
        try:
            while moto.poll() is None and not _listens(port):
                time.sleep(0.2)
            with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Proxy) as proxy:
                threading.Thread(target=proxy.serve_forever, daemon=True).start()
                yield f"http://127.0.0.1:{proxy.server_port}"
        finally:
            moto.terminate()


def _listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
