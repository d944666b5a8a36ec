"""Calls etcd's JSON API with the standard library, as etcd3gw does."""

import base64
import json
import os
import urllib.request

ENDPOINT = "http://" + os.environ["ETCD_ENDPOINTS"].split(",")[0]
NAME = os.environ["LAB_NAME"]


def text(value):
    return base64.b64encode(value.encode()).decode()


def call(path, body, timeout=1.0):
    request = urllib.request.Request(f"{ENDPOINT}/v3/{path}", json.dumps(body).encode())
    with urllib.request.urlopen(request, timeout=timeout) as response:
        return json.load(response)


def grant(ttl):
    return call("lease/grant", {"TTL": ttl})["ID"]


def revoke(lease):
    call("lease/revoke", {"ID": lease})


def keep_alive(lease, timeout=1.0):
    """Renew a lease and return its TTL in seconds, or 0 if it has expired."""
    return int(call("lease/keepalive", {"ID": lease}, timeout)["result"].get("TTL", 0))


def put_if_absent(key, lease=0, timeout=1.0):
    """Create the key and return its revision, or return None if it already exists."""
    response = call(
        "kv/txn",
        {
            "compare": [{"key": text(key), "target": "CREATE", "create_revision": 0}],
            "success": [{"request_put": {"key": text(key), "value": text(NAME), "lease": lease}}],
        },
        timeout,
    )
    return int(response["header"]["revision"]) if response.get("succeeded") else None


def get(key):
    """Return the key's value, or None if it does not exist."""
    found = call("kv/range", {"key": text(key)}).get("kvs")
    return base64.b64decode(found[0].get("value", "")).decode() if found else None


def put(key, lease=0):
    call("kv/put", {"key": text(key), "value": text(NAME), "lease": lease})


def delete(key):
    call("kv/deleterange", {"key": text(key)})


def report(token=None):
    """Report to LAB_WORK that this copy is working."""
    body = json.dumps({"name": NAME, "token": token}).encode()
    try:
        urllib.request.urlopen(urllib.request.Request(os.environ["LAB_WORK"], body), timeout=1).close()
    except OSError:
        pass
