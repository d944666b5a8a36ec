"""A worker with the usual mistake: once it has the lock it works forever, even after its lease has expired."""

import os
import threading
import time

import etcd3gw

host, port = os.environ["ETCD_ENDPOINTS"].split(",")[0].split(":")
client = etcd3gw.client(host=host, port=int(port))
lock = client.lock("worker", ttl=3)
while not lock.acquire():
    time.sleep(0.2)


def renew():
    while True:
        lock.refresh()
        time.sleep(1)


threading.Thread(target=renew, daemon=True).start()
print("working=true")
while True:
    time.sleep(1)
