"""Both ends of the connections that cross a gateway.

traffic.py serve ADDRESS...   the servers
traffic.py open SERVER        opens the flows, and prints "open". Then it reads commands, one a line:
                              "check SECONDS" prints the flows that do not work within that time;
                              "more" keeps opening connections until the next check;
                              "hold COUNT" adds idle connections; "ftp" adds a passive transfer;
                              "lookups RATE" keeps sending requests from new UDP ports
traffic.py packets KIND PEER  one end of a tunnel, with the command "check". KIND is the number of
                              an IP protocol or udp:PORT, and the PEER "nobody" gets no packets
"""
import itertools, os, socket, sys, threading, time

PORT = 443
CLIENT, OTHER_CLIENT = "10.0.9.10", "10.0.9.11"
OTHER_SERVER = "198.51.100.8"


def background(work, *arguments):
    def run():
        try:
            work(*arguments)
        except OSError:
            pass  # The flow is dead, which shows as a lack of progress.
    threading.Thread(target=run, daemon=True).start()


def serve(address):
    waiting = {}

    def connection(peer):
        with peer:
            kind, _, name = peer.makefile().readline().strip().partition(" ")
            if kind == "GET":
                peer.sendall(b"HTTP/1.0 200 OK\r\n\r\n" + address.encode())
                return
            if kind == "wake":
                waiting[name].sendall(b"!")
                return
            if kind == "push":
                waiting[name] = peer
            peer.sendall(b".")
            while kind == "download":
                peer.sendall(bytes(16384))
            while data := peer.recv(100):
                peer.sendall(data)

    def stream(udp, to):
        while True:
            udp.sendto(b".", to)
            time.sleep(0.05)

    def datagrams(udp):
        while True:
            data, sender = udp.recvfrom(100)
            if data == b"stream":
                background(stream, udp, sender)
            else:
                udp.sendto(str(sender).encode(), sender)

    def accept(listener):
        while True:
            background(connection, listener.accept()[0])

    udp = socket.socket(type=socket.SOCK_DGRAM)
    udp.bind((address, PORT))
    background(datagrams, udp)
    for port in PORT, 8080:
        background(accept, socket.create_server((address, port)))


class Flows:
    def __init__(self, server):
        self.server = server
        self.progress = {}
        self.longest_gap = {}
        self.name = str(os.getpid())
        # Two clients use one port, so a NAT must change it for the second.
        port = 20000 + os.getpid() % 10000
        self.watch("download", self.tcp("download"))
        self.watch("echo", self.tcp("echo", CLIENT, port), every=0.1)
        self.watch("remapped", self.tcp("echo", OTHER_CLIENT, port), every=0.1)
        self.idle = self.watch("idle", self.tcp("echo"))
        self.watch("push", self.tcp("push " + self.name))
        self.udp(CLIENT, port, b"echo")
        # The server says which address and port it sees. They must never change.
        echo, seen = self.udp(OTHER_CLIENT, port, b"echo")
        self.watch("udp-echo", echo, every=0.1, expected=seen)
        self.watch("udp-stream", self.udp(CLIENT, port + 1, b"stream")[0])
        self.recent = []
        self.opening = threading.Event()

    def tcp(self, kind, source=CLIENT, port=0):
        peer = socket.create_connection((self.server, PORT), 30, (source, port))
        peer.sendall(kind.encode() + b"\n")
        peer.recv(1)
        peer.settimeout(None)
        return peer

    def udp(self, source, port, first):
        peer = socket.socket(type=socket.SOCK_DGRAM)
        peer.bind((source, port))
        peer.settimeout(30)
        peer.sendto(first, (self.server, PORT))
        answer = peer.recv(100)
        peer.settimeout(None)
        peer.connect((self.server, PORT))
        return peer, answer

    def watch(self, name, peer, every=None, expected=None):
        def receive():
            while data := peer.recv(65536):
                if expected in (None, data):
                    now = time.monotonic()
                    self.longest_gap[name] = max(self.longest_gap.get(name, 0), now - self.progress[name])
                    self.progress[name] = now

        def send():
            while True:
                peer.send(b"echo")
                time.sleep(every)

        self.progress[name] = time.monotonic()
        background(receive)
        if every:
            background(send)
        return peer

    def keep_opening(self):
        """Opens a connection every 0.2 s until the next check, so some begin during a move."""
        def one(name):
            self.recent.append(self.watch(name, self.tcp("echo")))

        def loop():
            while self.opening.is_set():
                background(one, "opened-meanwhile-%.1f" % time.monotonic())
                time.sleep(0.2)

        self.opening.set()
        background(loop)

    def hold(self, count):
        for _ in range(int(count)):
            self.recent.append(self.watch("held-%d" % len(self.recent), self.tcp("echo")))

    def ftp(self):
        """The echo of these lines is what an FTP server says, and makes the helper expect port 443."""
        self.control = socket.create_connection((self.server, 8080), 30)
        passive = "227 Entering Passive Mode (%s,1,187)" % self.server.replace(".", ",")
        for line in "echo", "220 ready", passive:
            self.control.sendall(line.encode() + b"\r\n")
            self.control.recv(100)
        self.recent.append(self.watch("ftp", self.tcp("echo")))

    def lookups(self, rate):
        def loop():
            start = time.monotonic()
            for sent in itertools.count():
                if sent > (time.monotonic() - start) * int(rate):
                    time.sleep(0.02)
                with socket.socket(type=socket.SOCK_DGRAM) as peer:
                    try:
                        peer.bind((CLIENT, 1024 + sent % 64000))
                        peer.sendto(b"?", (OTHER_SERVER, PORT))
                    except OSError:
                        pass  # Another flow has this port.

        background(loop)

    def check(self, seconds):
        self.opening.clear()
        time.sleep(0.3)  # What was on its way has arrived by then.
        names, since = list(self.progress), time.monotonic()
        for peer in [self.idle] + self.recent:
            background(peer.send, b"echo")
        background(self.tcp, "wake " + self.name)
        while (dead := [n for n in names if self.progress[n] < since]) and time.monotonic() < since + seconds:
            time.sleep(0.05)
        gaps = ("%s %.1f s" % (n, self.longest_gap.pop(n, 0)) for n in ("download", "udp-stream"))
        return " ".join(dead) + ";" + ", ".join(gaps)


class Packets:
    def __init__(self, kind, peer):
        port = int(kind[4:]) if kind.startswith("udp:") else 0
        self.socket = socket.socket(type=socket.SOCK_DGRAM) if port else socket.socket(type=socket.SOCK_RAW, proto=int(kind))
        self.socket.bind(("", port))
        self.arrived = threading.Event()
        background(self.receive)
        if peer != "nobody":
            background(self.send, (peer, port))

    def receive(self):
        while self.socket.recv(100):
            self.arrived.set()

    def send(self, peer):
        while True:
            # A header of GRE without options, which also passes as one of ESP.
            self.socket.sendto(bytes.fromhex("0000080000000001"), peer)
            time.sleep(0.1)

    def check(self, seconds):
        time.sleep(0.3)
        self.arrived.clear()
        return ";" if self.arrived.wait(seconds) else "packets;"


if sys.argv[1] == "serve":
    for each in sys.argv[2:]:
        serve(each)
    print("serving", flush=True)
    sys.stdin.read()
else:
    flows = (Flows if sys.argv[1] == "open" else Packets)(*sys.argv[2:])
    print("open", flush=True)
    for line in sys.stdin:
        command, *arguments = line.split()
        if command == "check":
            print(flows.check(float(arguments[0])), flush=True)
        else:
            getattr(flows, "keep_opening" if command == "more" else command)(*arguments)
            print("done", flush=True)
