"""Resumes its watch from the last revision that it saw, for ever, even once that revision has been compacted."""

import json
import time
import urllib.request

from common import KEY, etcd, forever, take, work


def await_release():
    found = etcd.call("kv/range", {"key": etcd.text(KEY)})
    start = {"key": etcd.text(KEY), "start_revision": int(found["header"]["revision"]) + 1}
    body = json.dumps({"create_request": start}).encode()
    while "kvs" in found:
        try:
            with urllib.request.urlopen(f"{etcd.ENDPOINT}/v3/watch", body, timeout=2) as responses:
                if any(b"DELETE" in line for line in responses):
                    return
        except Exception:
            pass
        time.sleep(0.3)


def lead():
    await_release()
    work(*take()[:2])


forever(lead)
