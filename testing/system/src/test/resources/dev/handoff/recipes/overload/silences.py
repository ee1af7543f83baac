"""Usage: silences.py INTERFACE SOURCE

Listens until standard input ends. Then prints the longest silence of the source's peer link and that
of its VRRP, in seconds. The times are the kernel's, so a pause of this program does not count.
"""
import select
import socket
import struct
import sys
import time

ETH_P_ALL = 3
SO_TIMESTAMPNS = 35
SO_RCVBUFFORCE = 33
VRRP = 112
LINK_PORT = 7447

interface, source = sys.argv[1], socket.inet_aton(sys.argv[2])
wire = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM)
wire.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
wire.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 8 << 20)
wire.bind((interface, ETH_P_ALL))
link, adverts = [time.time()], [time.time()]
print("listening", flush=True)

while wire in select.select([wire, sys.stdin], [], [])[0]:
    packet, [(_, _, stamp)], _, _ = wire.recvmsg(24, 64)
    seconds, nanos = struct.unpack("qq", stamp)
    if packet[12:16] != source:
        continue
    if packet[9] == VRRP:
        adverts.append(seconds + nanos / 1e9)
    elif packet[9] == socket.IPPROTO_UDP and int.from_bytes(packet[22:], "big") == LINK_PORT:
        link.append(seconds + nanos / 1e9)

for times in link, adverts:
    times.append(time.time())
    print(max(later - earlier for earlier, later in zip(times, times[1:])))
