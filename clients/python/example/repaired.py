"""A worker that stops before its lease can have expired, by its own clock, whether etcd answers or not."""

import os
import threading
import time

import etcd3gw

TTL = 3
# Allows for clock drift and for work that has only just started.
MARGIN = 0.7

host, port = os.environ["ETCD_ENDPOINTS"].split(",")[0].split(":")


def lead():
    """Wait for the lock, and work for as long as the lease is certain to be valid."""
    client = etcd3gw.client(host=host, port=int(port), timeout=1)
    lock = client.lock("worker", ttl=TTL)
    asked = time.monotonic()
    while not lock.acquire():
        time.sleep(0.2)
        asked = time.monotonic()
    until = asked + TTL - MARGIN

    def renew():
        nonlocal until
        while time.monotonic() < until:
            asked = time.monotonic()
            try:
                lasts = lock.refresh() > 0
            except Exception:
                continue
            if lasts and time.monotonic() < until:
                until = asked + TTL - MARGIN
            time.sleep(0.3)

    if time.monotonic() >= until:
        return
    threading.Thread(target=renew, daemon=True).start()
    print("working=true")
    while time.monotonic() < until:
        time.sleep(0.05)
    print("working=false")


while True:
    try:
        lead()
    except Exception as error:
        print(error)
        time.sleep(0.2)
