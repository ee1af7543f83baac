"""Asks each URL ten times a second and keeps how long there was no answer.

Usage: client.py FILE URL...

FILE always holds one JSON object: when it was written ("now"), and for each of the "urls" the time
of the last good answer ("last") and the latest interruptions ("gaps") as pairs: the last good
answer before, the first one after. Times are seconds since 1970. An interruption shorter than 0.5 s
is not noted.
"""

import json
import os
import sys
import threading
import time
import urllib.request

INTERVAL = 0.1
SHORTEST_GAP = 0.5
TIMEOUT = 1.0
AT_ONCE = 12
KEPT = 20


class Url:
    def __init__(self, url):
        self.url = url
        self.last = None
        self.gaps = []
        self.lock = threading.Lock()
        self.free = threading.Semaphore(AT_ONCE)

    def ask(self):
        # Requests overlap, so a hung one does not hide a recovery.
        if self.free.acquire(blocking=False):
            threading.Thread(target=self.request, daemon=True).start()

    def request(self):
        try:
            with urllib.request.urlopen(self.url, timeout=TIMEOUT) as answer:
                answer.read()
            self.answered(time.time())
        except OSError:
            pass  # A failure shows as a gap until the next response.
        finally:
            self.free.release()

    def answered(self, now):
        with self.lock:
            if self.last is not None and now - self.last > SHORTEST_GAP:
                self.gaps = (self.gaps + [[self.last, now]])[-KEPT:]
            self.last = now if self.last is None else max(self.last, now)

    def seen(self):
        with self.lock:
            return {"last": self.last, "gaps": self.gaps}


def main(file, wanted):
    asked = [Url(url) for url in wanted]
    while True:
        for url in asked:
            url.ask()
        with open(file + ".next", "w") as out:
            urls = {url.url: url.seen() for url in asked}
            json.dump({"now": time.time(), "urls": urls}, out)
        os.replace(file + ".next", file)
        time.sleep(INTERVAL)


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
