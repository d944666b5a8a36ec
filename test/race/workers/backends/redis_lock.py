"""A Redis lock with a TTL of 3 s: SET NX PX, renewed by a script. Usage: redis_lock.py HOST:PORT KEY [--faulty]

The correct worker stops by its own clock. The faulty one stops only when Redis says that the lock is gone.
"""

import os
import socket
import sys
import time

host, port = sys.argv[1].split(":")
KEY, IS_FAULTY = sys.argv[2], "--faulty" in sys.argv
OWNER = f"{os.environ['LAB_NAME']} {os.getpid()}"
RENEW = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('pexpire', KEYS[1], 3000) end return 0"
VALID_FOR = 2.0
connection = None


def call(*words, timeout=0.5):
    """Send a command, and return the first line of its reply, or None if the connection fails."""
    global connection
    try:
        connection = connection or socket.create_connection((host, int(port)), timeout)
        connection.settimeout(timeout)
        connection.sendall((f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)).encode())
        reply = connection.recv(1024).decode().strip()
        if reply:
            return reply
    except OSError:
        pass
    connection = None
    return None


while True:
    time.sleep(0.2)
    deadline = time.monotonic() + VALID_FOR
    if call("SET", KEY, OWNER, "NX", "PX", "3000") != "+OK" or time.monotonic() >= deadline:
        continue
    print("working=true")
    while True:
        sent_at = time.monotonic()
        if sent_at >= deadline and not IS_FAULTY:
            break
        reply = call("EVAL", RENEW, "1", KEY, OWNER, timeout=0.3)
        if reply == ":0":
            break
        if reply == ":1":
            deadline = sent_at + VALID_FOR
        time.sleep(0.2)
    print("working=false")
