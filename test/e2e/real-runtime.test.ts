import assert from "node:assert/strict";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { TestProcess } from "../harness/child-process.ts";
import { RealRunFixture } from "../harness/real-run.ts";
import { needs, parts } from "../harness/required-part.ts";

// These scenarios expect events and their order, but no durations, so a busy machine cannot fail them.

async function assertPasses(run: TestProcess): Promise<void> {
  assert.equal((await run.ended).code, 0, run.output);
  assert.match(run.output, /Every expectation held/);
}

test(
  "failovers on a real etcd are observed, and ~/.lnd is never touched",
  needs(parts.etcd),
  async () => {
    await using fixture = new RealRunFixture();
    const lndDir = join(fixture.home, ".lnd");
    mkdirSync(lndDir);
    // A node that read this file would refuse to start.
    const conf = "[Bitcoin]\nbitcoin.mainnet=true\nbitcoin.testnet=true\n";
    writeFileSync(join(lndDir, "lnd.conf"), conf);
    const logs = join(fixture.path, "logs");
    const run = fixture.start(
      `nodes: 3
ttl: 8s
proxy: true
probes: true
invoices: 1s
noPasswordFile: [lnd-3]
steps:
  - await: { kind: invoiceAdded }
  - stop: lnd-1
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - inject: { kind: blackhole, link: "lnd-2:etcd" }
  - await: { kind: state, node: lnd-3, state: LOCKED }
  - unlock: lnd-3
  - await: { kind: windowOpened, window: overlap }
  - kill: lnd-2
  - await: { kind: invoiceAdded }
  - after: 200ms
expect:
  - order:
      - { kind: nodeStarted, node: lnd-1 }
      - { kind: campaigning, node: lnd-1 }
      - { kind: queued, node: lnd-1 }
      - { kind: elected, node: lnd-1 }
      - { kind: state, node: lnd-1, state: NON_EXISTING }
      - { kind: resigned, node: lnd-1 }
      - { kind: exited, node: lnd-1, code: 0 }
      - { kind: failover, from: lnd-1, to: lnd-2 }
      - { kind: leaseExpired, node: lnd-2 }
      - { kind: elected, node: lnd-3 }
      - { kind: windowClosed, window: overlap, nodes: [lnd-2, lnd-3] }
  - never: { kind: leaseExpired, node: lnd-1 }
  - state: { lnd-1: down, lnd-2: down, lnd-3: SERVER_ACTIVE }
`,
      ...["--logs", logs, "--verbose"],
    );
    await assertPasses(run);
    assert.match(run.output, /^Running on lnd \S+ and etcd 3\.\S+\. This takes about \d+ s\.$/m);
    assert.match(
      run.output,
      /holds +the invariants that were observed \(electedInOrder, firstInLineLeads, proxyReachesLeader\)/,
    );
    assert.deepEqual(readdirSync(fixture.home, { recursive: true }), [".lnd", ".lnd/lnd.conf"]);
    assert.equal(readFileSync(join(lndDir, "lnd.conf"), "utf8"), conf);
    assert.deepEqual(fixture.leftovers, []);
    assert.deepEqual(readdirSync(logs), ["etcd.log", "lnd-1.log", "lnd-2.log", "lnd-3.log"]);
    assert.match(readFileSync(join(logs, "lnd-3.log"), "utf8"), /Elected as leader/);
  },
);

test(
  "a real member can be partitioned, and keys are still seen on the others",
  needs(parts.etcd),
  async () => {
    await using fixture = new RealRunFixture();
    const run = fixture.start(`nodes: 2
etcdMembers: 3
ttl: 10s
startsNodes: false
steps:
  - moveLeader: etcd-3
  - start: lnd-1
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - start: lnd-2
  - await: { kind: queued, node: lnd-2 }
  - inject: { kind: blackhole, link: "*:etcd-1" }
    as: cut
  - await: { kind: elected, node: lnd-2 }
  - undo: cut
  - etcd: { put: price, value: "12", at: etcd-1, attempts: 10 }
  - await: { kind: etcdAnswered, code: OK }
  - kill: etcd-3
expect:
  - order:
      - { kind: memberFollows, member: etcd-3, leader: etcd-3 }
      - { kind: faultInjected }
      - { kind: memberFollows, member: etcd-1, leader: null }
      - { kind: leaseExpired, node: lnd-1 }
      - { kind: elected, node: lnd-2 }
      - { kind: memberStopped, member: etcd-3 }
`);
    await assertPasses(run);
  },
);

test("an operator's changes reach a real etcd", needs(parts.etcd), async () => {
  await using fixture = new RealRunFixture();
  const run = fixture.start(`nodes: 3
ttl: 60s
etcdFlags: [--bcrypt-cost=4]
lnd: { "*": [--db.etcd.user=lnd, --db.etcd.pass=first] }
startsNodes: false
steps:
  - admin: { action: addUser, user: lnd, password: first }
  - admin: { action: enableAuth }
  - restart: etcd
  - start: lnd-1
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - start: lnd-2
  - await: { kind: queued, node: lnd-2 }
  - start: lnd-3
  - await: { kind: queued, node: lnd-3 }
  - admin: { action: compact }
  - admin: { action: raiseAlarm }
  - call: { node: lnd-1, method: AddInvoice }
  - await: { kind: callEnded }
  - admin: { action: disarmAlarm }
  - pause: etcd
  - call: { node: lnd-1, method: AddInvoice, deadline: 200ms }
  - await: { kind: callEnded, code: DEADLINE_EXCEEDED }
  - resume: etcd
  - admin: { action: deleteKey, node: lnd-2 }
  - admin: { action: revokeLease, node: lnd-1 }
  - await: { kind: elected, node: lnd-3 }
  - wipe: etcd
  - start: etcd
  - await: { kind: leaseExpired, node: lnd-3 }
expect:
  - never: { kind: callEnded, code: OK }
  - order:
      - { kind: leaseExpired, node: lnd-2, removedBy: deleteKey }
      - { kind: leaseExpired, node: lnd-1, removedBy: revokeLease }
      - { kind: leaseExpired, node: lnd-3, removedBy: wipe }
`);
  await assertPasses(run);
});

test(
  "a real Postgres can be locked, stopped and wiped",
  needs(parts.etcd, parts.postgres),
  async () => {
    await using fixture = new RealRunFixture();
    const run = fixture.start(`nodes: 2
ttl: 60s
database: postgres
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - inject: { kind: tableLock, table: macaroondb_kv }
    as: lock
  - call: { node: lnd-1, method: AddInvoice, deadline: 500ms }
  - await: { kind: callEnded }
  - undo: lock
  - call: { node: lnd-1, method: AddInvoice }
  - await: { kind: callEnded }
  - restart: postgres
  - wipe: postgres
  - start: postgres
  - kill: lnd-1
  - admin: { action: revokeLease, node: lnd-1 }
  - await: { kind: state, node: lnd-2 }
expect:
  - event: { kind: callEnded, call: 1, code: DEADLINE_EXCEEDED }
  - event: { kind: callEnded, call: 2, code: OK }
  - event: { kind: state, node: lnd-2, state: NON_EXISTING }
`);
    await assertPasses(run);
    assert.match(run.output, /^Running on lnd .* and Postgres \d+/m);
    assert.deepEqual(fixture.leftovers, []);
  },
);
