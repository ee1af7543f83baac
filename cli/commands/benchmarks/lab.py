"""Drives one 'handoff lab --json' through its prompt."""
import json
import queue
import re
import socket
import subprocess
import tempfile
import threading
import time
from datetime import datetime

SPEC = """\
cluster: benchmark
heartbeat: {interval: %dms, timeout: %dms}
limits: {max-moves: 1000, window: 1h}
nodes:
  node-a: {instance: i-0aaaaaaaaaaaaaaaa, interface: eni-0aaaaaaaaaaaaaaaa}
  node-b: {instance: i-0bbbbbbbbbbbbbbbb, interface: eni-0bbbbbbbbbbbbbbbb}
groups:
  web:
    migration-threshold: %s
    resource-stickiness: 200
    resources:
      address: {type: elastic-ip, allocation: eipalloc-0cccccccccccccccc}
      httpd: {type: process, command: [handoff-demo-server], port: 8080, stop-timeout: 2s,
              monitor: {http: "http://127.0.0.1:8080/", interval: 1s, timeout: 900ms}}
"""

TIMEOUT = 30
BUILD_TIMEOUT = 600


class Lab:
    """A cluster of two nodes. 'command' starts a lab. 'beat' and 'link' are pairs of interval and timeout in ms."""

    def __init__(self, command, beat, threshold, link, self_fences):
        self.spec = tempfile.NamedTemporaryFile("w", suffix=".yaml")
        self.spec.write(SPEC % (*beat, threshold))
        if link:
            self.spec.write("link: {interval: %dms, timeout: %dms}\n" % link)
        if self_fences:
            self.spec.write("self-fencing: {after: 4s, do: stop}\n")
        self.spec.flush()
        self.period = (link or beat)[0] / 1000
        self.owner = self.port = None
        self.rested = 0
        self.lines = []
        self.events = queue.Queue()
        self.process = subprocess.Popen(
            [*command, "--json", self.spec.name],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self):
        for line in self.process.stdout:
            self.lines.append(line)
            if line.startswith("{"):
                self.events.put(json.loads(line))
            elif url := re.search(r"curl http://127.0.0.1:(\d+)", line):
                self.port = int(url[1])
        self.events.put(None)

    def _fail(self, problem):
        raise SystemExit(f"{problem}; the lab printed:\n" + "".join(self.lines[-20:]))

    def type(self, line):
        """Types a command, and returns the time."""
        now = time.time()
        print(line, file=self.process.stdin, flush=True)
        return now

    def await_event(self, name):
        try:
            while event := self.events.get(timeout=TIMEOUT if self.owner else BUILD_TIMEOUT):
                if event["event"] == name:
                    return event
        except queue.Empty:
            pass
        self._fail(f"no event {name}")

    def await_move(self):
        """Waits until a new owner serves. Returns when the cloud had moved the address."""
        event = self.await_event("owner-changed")
        self.owner = event["to"]
        served = datetime.fromisoformat(event["at"].replace("Z", "+00:00")).timestamp()
        return served - (event["serve-ms"] - event["move-ms"]) / 1000

    def rest(self, seconds):
        """Postpones the next fault. Another lab can take its turn meanwhile."""
        self.rested = time.monotonic() + seconds

    def await_rest(self):
        time.sleep(max(0, self.rested - time.monotonic()))
        while not self.events.empty():
            event = self.events.get()
            if not event or event["event"] == "owner-changed":
                self._fail("the lab ended, or the group moved without a fault")

    def longest_gap(self, seconds=None):
        """Returns a client's longest wait in that time, or until one outage has ended."""
        began = last = time.monotonic()
        longest, failed = 0, False
        while time.monotonic() - began < (seconds or TIMEOUT):
            served = self._is_served()
            now = time.monotonic()
            longest = max(longest, now - last)
            if served and failed and not seconds:
                return longest
            failed, last = not served, now if served else last
            time.sleep(0.01)
        return longest if seconds else self._fail("no outage has ended")

    def _is_served(self):
        try:
            with socket.create_connection(("127.0.0.1", self.port), timeout=1) as connection:
                connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
                return b" 200" in connection.recv(4096)[:12]
        except OSError:
            return False

    def close(self):
        self.process.terminate()
        self.process.wait()
        self.spec.close()
