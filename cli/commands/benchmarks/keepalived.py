"""Measures keepalived in two network namespaces. Needs root, iproute2 and keepalived."""
import contextlib
import os
import random
import select
import signal
import subprocess
import tempfile
import time
from pathlib import Path

ADDRESS = "192.0.2.100/32"

# The default priority. A backup then takes over 3.61 intervals after the last advert (RFC 5798, 6.1).
CONFIG = """\
vrrp_instance web {
  version 3
  state BACKUP
  nopreempt
  interface eth0
  virtual_router_id 51
  priority 100
  advert_int %s
  virtual_ipaddress {
    %s
  }
}
"""


def ip(arguments):
    subprocess.run(["ip", *arguments.split()], check=True)


class Node:
    def __init__(self, number, advert, stack):
        self.name = f"handoff-vrrp-{os.getpid()}-{number}"
        self.folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        (self.folder / "conf").write_text(CONFIG % (advert, ADDRESS))
        ip(f"netns add {self.name}")
        stack.callback(ip, f"netns delete {self.name}")
        self.monitor = stack.enter_context(subprocess.Popen(
            ["ip", "-o", "-n", self.name, "monitor", "address"], stdout=subprocess.PIPE, bufsize=0))
        stack.callback(self.monitor.kill)
        self.process = None
        stack.callback(self.power_off)

    def boot(self):
        for stale in self.folder.glob("*.pid"):
            stale.unlink()
        self.process = subprocess.Popen(
            ["ip", "netns", "exec", self.name, "keepalived", "--dont-fork", "--vrrp", "--no-syslog",
             "-f", self.folder / "conf", "-p", self.folder / "main.pid", "-r", self.folder / "vrrp.pid"],
            start_new_session=True)

    def power_off(self):
        if self.process:
            # Pause first, so that the child cannot announce its parent's death.
            os.killpg(self.process.pid, signal.SIGSTOP)
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()
            self.process = None

    def await_address(self):
        while select.select([self.monitor.stdout], [], [], 30)[0] and (line := self.monitor.stdout.readline()):
            if ADDRESS.encode() in line and not line.startswith(b"Deleted"):
                return
        raise SystemExit("keepalived did not add the address")


def takeover_times(rounds, advert):
    """Returns, for each round, the seconds from the master's death to the address on the backup."""
    with contextlib.ExitStack() as stack:
        master, backup = Node(1, advert, stack), Node(2, advert, stack)
        ip(f"link add eth0 netns {master.name} type veth peer name eth0 netns {backup.name}")
        for number, node in enumerate((master, backup), 1):
            ip(f"-n {node.name} address add 192.0.2.{number}/24 dev eth0")
            ip(f"-n {node.name} link set eth0 up")
        master.boot()
        master.await_address()
        times = []
        for _ in range(rounds):
            backup.boot()
            time.sleep(1.1 + random.random())  # The backup has heard an advert by then.
            began = time.monotonic()
            master.power_off()
            backup.await_address()
            times.append(time.monotonic() - began)
            ip(f"-n {master.name} address delete {ADDRESS} dev eth0")
            master, backup = backup, master
        return times
