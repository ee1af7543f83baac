"""Takes uploads. At SIGTERM it closes its port, and exits when the uploads under way have ended."""
import signal
import socket
import threading


def receive(client):
    with client, client.makefile("rb") as lines:
        # The last chunk of an upload has the size 0.
        if b"0\r\n" in lines:
            lines.readline()
            client.sendall(b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n")


signal.signal(signal.SIGTERM, signal.default_int_handler)
try:
    with socket.create_server(("", 80)) as listener:
        while True:
            threading.Thread(target=receive, args=[listener.accept()[0]]).start()
except KeyboardInterrupt:
    pass  # Python waits for the threads.
