import assert from "node:assert/strict";
import { test } from "node:test";
import type { DatabaseReader } from "@leaderlab/bbolt";
import { createEtcd, type EtcdState } from "@leaderlab/etcd-core";
import { decodeBuckets } from "./decode-buckets.ts";
import { encodeBuckets } from "./encode-buckets.ts";
import { decodeFields, encodeFields } from "./proto-fields.ts";

type Buckets = Record<string, Record<string, string>>;

const fresh = createEtcd({ nowMs: 0 }).exportState();
const text = (bytes: Uint8Array) => Buffer.from(bytes).toString("latin1");
const uint64 = (value: number) => `\0\0\0\0\0\0\0${String.fromCharCode(value)}`;
const revision = (main: number) => `${uint64(main)}_${uint64(0)}`;

/** The entries of each bucket, with one character per byte. */
function written(changes: Partial<EtcdState>): Buckets {
  const buckets = encodeBuckets({ ...fresh, ...changes }, { raftIndex: 9, raftTerm: 2 });
  return Object.fromEntries(
    buckets.map(({ name, entries }) => [
      name,
      Object.fromEntries([...entries()].map(({ key, value }) => [text(key), text(value)])),
    ]),
  );
}

function read(buckets: Buckets) {
  const entries = (name: string) =>
    Object.entries(buckets[name] ?? {}).map(([key, value]) => ({
      key: Buffer.from(key, "latin1"),
      value: Buffer.from(value, "latin1"),
    }));
  return decodeBuckets({
    bucketNames: Object.keys(buckets),
    entries,
  } as unknown as DatabaseReader);
}

test("users, roles and alarms are stored as the messages of etcd's .proto files, and read back", () => {
  const auth: EtcdState["auth"] = {
    isEnabled: true,
    revision: 5,
    users: [
      { name: "a", passwordHash: "h", roles: ["r"] },
      { name: "b", passwordHash: undefined, roles: [] },
    ],
    roles: [
      {
        name: "r",
        permissions: [
          { type: "read", key: "k", rangeEnd: "" },
          { type: "readWrite", key: "k", rangeEnd: "\xff" },
        ],
      },
    ],
  };
  const alarms: EtcdState["alarms"] = [
    { memberId: 1n, type: "noSpace" },
    { memberId: 0n, type: "corrupt" },
    { memberId: 0n, type: 7 },
  ];
  const buckets = written({ auth, alarms });
  assert.deepEqual(buckets["auth"], { authEnabled: "\x01", authRevision: uint64(5) });
  assert.deepEqual(buckets["authUsers"], {
    a: "\n\x01a\x12\x01h\x1a\x01r\x22\0",
    b: "\n\x01b\x22\x02\x08\x01",
  });
  assert.deepEqual(buckets["authRoles"], {
    r: "\n\x01r\x12\x03\x12\x01k\x12\x08\x08\x02\x12\x01k\x1a\x01\xff",
  });
  assert.deepEqual(Object.keys(buckets["alarm"] ?? {}), [
    "\x08\x01\x10\x01",
    "\x10\x02",
    "\x10\x07",
  ]);
  const { state } = read(buckets);
  assert.deepEqual([state.auth, state.alarms], [auth, alarms]);
});

test("the bucket meta has the log's position, the voters and learners, and a compaction once there was one", () => {
  const member = (id: bigint, isLearner: boolean) => ({
    id,
    name: "",
    peerUrls: [],
    clientUrls: [],
    isLearner,
  });
  const position = { consistent_index: uint64(9), term: uint64(2) };
  assert.deepEqual(
    written({ membership: { members: [member(1n, false)], removedIds: [] } })["meta"],
    {
      ...position,
      confState: '{"voters":[1],"auto_leave":false}',
      storageVersion: "3.6.0",
    },
  );
  const changes = {
    membership: { members: [member(1n, false), member(2n, true)], removedIds: [] },
    compactRevision: 0,
    clusterVersion: { version: "3.5.0", downgradeTarget: "3.5.0" },
  };
  assert.deepEqual(written(changes)["meta"], {
    ...position,
    confState: '{"voters":[1],"learners":[2],"auto_leave":false}',
    finishedCompactRev: revision(0),
    scheduledCompactRev: revision(0),
  });
  assert.deepEqual(read(written(changes)).state.clusterVersion, changes.clusterVersion);
});

test("what a file lacks has etcd's defaults, and a record without a key only raises the revision", () => {
  const { raftIndex, state } = read({
    key: {},
    meta: {},
    cluster: { downgrade: '{"enabled":false}' },
  });
  assert.deepEqual([raftIndex, state.revision, state.compactRevision], [0, 1, -1]);
  assert.deepEqual(state.auth, { isEnabled: false, revision: 1, users: [], roles: [] });
  assert.deepEqual(state.clusterVersion, { version: "3.5.0", downgradeTarget: undefined });
  const bumped = read({
    key: { [revision(7)]: "" },
    meta: { scheduledCompactRev: revision(3) },
  }).state;
  assert.deepEqual([bumped.revision, bumped.compactRevision, bumped.records], [7, 3, []]);
  assert.throws(() => read({ key: {} }), /no bucket meta/);
  assert.throws(() => read({ key: { short: "" }, meta: {} }), /truncated revision/);
});

test("a negative lease id survives, with its whole TTL", () => {
  const leases = [{ id: -2n, grantedTtlSeconds: 3, remainingMs: 3000 }];
  const buckets = written({ leases });
  assert.deepEqual(
    [Object.keys(buckets["lease"] ?? {}), read(buckets).state.leases],
    [[`${"\xff".repeat(7)}\xfe`], leases],
  );
});

test("a varint takes another byte at each power of 128, and has at most ten", () => {
  for (const [value, hex] of [
    [127n, "087f"],
    [128n, "088001"],
    [16_384n, "08808001"],
  ] as const) {
    assert.equal(encodeFields([[1, value]]).toString("hex"), hex);
    assert.deepEqual(decodeFields(Buffer.from(hex, "hex")), [[1, value]]);
  }
  assert.throws(() => decodeFields(Buffer.from(`08${"80".repeat(10)}00`, "hex")), /truncated/);
});
