import assert from "node:assert/strict";
import { test } from "node:test";
import { createEtcd } from "../create-etcd.ts";
import type { Etcd } from "../etcd.ts";

const key = { key: "k", rangeEnd: "" };
const put = { key: "k", value: "v" };
const lease = 1n;
const emptyTxn = { compare: [], success: [], failure: [] };
const accessLevels = ["none", "read", "write", "readWrite"] as const;
type AccessLevel = (typeof accessLevels)[number];

/** Runs an operation as a user with this access to the leased key, and returns whether it was denied. */
function isDenied(type: AccessLevel, operation: (etcd: Etcd) => unknown): boolean {
  const etcd = createEtcd();
  const { auth } = etcd;
  etcd.leaseGrant(lease, 60);
  etcd.put({ ...put, lease });
  auth.addUser("root", "hash");
  auth.grantRole("root", "root");
  auth.addUser("app", "hash");
  auth.addRole("app");
  if (type !== "none") auth.grantPermission("app", { type, ...key });
  auth.grantRole("app", "app");
  auth.enable();
  try {
    etcd.access.as({ userName: "app", authRevision: auth.authenticate("app") }, () =>
      operation(etcd),
    );
    return false;
  } catch (error) {
    assert.match(String(error), /permission denied/);
    return true;
  }
}

const operations: readonly [
  name: string,
  needs: AccessLevel | "root",
  run: (etcd: Etcd) => unknown,
][] = [
  ["a range", "read", (etcd) => etcd.range(key)],
  ["a put", "write", (etcd) => etcd.put(put)],
  ["a put that returns the old value", "readWrite", (etcd) => etcd.put({ ...put, prevKv: true })],
  ["a delete", "write", (etcd) => etcd.deleteRange(key)],
  [
    "a delete that returns the old value",
    "readWrite",
    (etcd) => etcd.deleteRange({ ...key, prevKv: true }),
  ],
  ["an empty transaction", "none", (etcd) => etcd.txn(emptyTxn)],
  [
    "a range in a transaction",
    "read",
    (etcd) => etcd.txn({ ...emptyTxn, success: [{ kind: "range", request: key }] }),
  ],
  [
    "a put in a transaction",
    "write",
    (etcd) => etcd.txn({ ...emptyTxn, success: [{ kind: "put", request: put }] }),
  ],
  [
    "a delete in the branch that is not taken",
    "write",
    (etcd) => etcd.txn({ ...emptyTxn, failure: [{ kind: "deleteRange", request: key }] }),
  ],
  ["a lease grant", "none", (etcd) => etcd.leaseGrant(2n, 60)],
  ["a lease revocation", "write", (etcd) => etcd.leaseRevoke(lease)],
  ["a keep-alive", "write", (etcd) => etcd.leaseKeepAlive(lease)],
  ["a lease's TTL", "none", (etcd) => etcd.leaseTimeToLive(lease, false)],
  ["a lease's TTL with its keys", "read", (etcd) => etcd.leaseTimeToLive(lease, true)],
  ["the list of leases", "read", (etcd) => etcd.leases()],
  ["a compaction", "root", (etcd) => etcd.compact(1)],
];

for (const [name, needs, run] of operations) {
  test(`the permission for ${name} is ${needs}`, () => {
    const allowed = accessLevels.filter((type) => !isDenied(type, run));
    const expected = accessLevels.filter(
      (type) => needs === "none" || type === needs || (type === "readWrite" && needs !== "root"),
    );
    assert.deepEqual(allowed, expected);
  });
}
