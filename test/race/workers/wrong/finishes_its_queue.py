"""Announces that it has stopped, then finishes the jobs in its queue."""

import threading
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), ".."))
import etcd_json as etcd


def finish(token):
    for _ in range(30):
        etcd.report(token)
        time.sleep(0.1)


def work():
    sent_at = time.monotonic()
    lease = etcd.grant(3)
    token = etcd.put_if_absent("worker/lock", lease)
    if token is None:
        etcd.revoke(lease)
        return
    print("working=true")
    deadline = sent_at + 2.3
    while time.monotonic() < deadline:
        etcd.report(token)
        time.sleep(0.1)
        sent_at = time.monotonic()
        try:
            if sent_at < deadline and etcd.keep_alive(lease, timeout=0.5) > 0:
                deadline = sent_at + 2.3
        except OSError as error:
            print(error, file=sys.stderr)
    print("working=false")
    threading.Thread(target=finish, args=(token,)).start()


while True:
    try:
        work()
    except OSError as error:
        print(error, file=sys.stderr)
    time.sleep(0.2)
