import assert from "node:assert/strict";
import { test } from "node:test";
import type { DrillReport } from "./model.ts";
import { FakeDeployment, FakeNode } from "./testing/fake-deployment.ts";
import { listMessages, type Plant, set, useFreeze } from "./testing/plant.ts";

const checkOff = { config: { "db.backend": "etcd", "healthcheck.leader.attempts": "0" } };

/** Each defect, the verdict, how many nodes are stopped before it, and what was observed. */
const defects: Record<string, readonly [Plant, DrillReport["status"], number, RegExp]> = {
  mainnet: [set(1, { network: "mainnet" }), "inconclusive", 0, /only on a test network/],
  "mainnet on the standby": [set(2, { network: "mainnet" }), "inconclusive", 1, /test network/],
  sqlite: [set(1, { config: { "db.backend": "sqlite" } }), "fail", 0, /keeps its data in sqlite/],
  "no GetDebugInfo": [set(1, { config: undefined }), "inconclusive", 0, /database is unknown/],
  "a wrong macaroon": [set(1, { acceptsMacaroon: false }), "inconclusive", 0, /signature mismatch/],
  "no --stop": [(lab) => Object.assign(lab, { stop: undefined }), "inconclusive", 0, /no failover/],
  "two leaders": [
    set(2, { state: "SERVER_ACTIVE" }),
    "fail",
    0,
    /lnd-1 and lnd-2 serve at the same/,
  ],
  "a dead standby": [set(2, { state: "down" }), "fail", 0, /lnd-2 does not answer/],
  "a standby's own certificate": [set(2, { certificate: "own" }), "fail", 0, /would reject lnd-2/],
  "a wrong --cert": [(lab) => lab.trusted.pop(), "inconclusive", 0, /macaroon was not sent/],
  "a round robin": [
    (lab) => {
      let count = 0;
      lab.route = () => lab.nodes[count++ % 2];
    },
    "fail",
    0,
    /REST clients get WAITING_TO_START in \d+ of \d+ requests/,
  ],
  "a route to another cluster": [
    (lab) =>
      Object.assign(lab, {
        route: () => Object.assign(new FakeNode("other"), { state: "SERVER_ACTIVE" }),
      }),
    "fail",
    0,
    /reach a serving node that is not lnd-1/,
  ],
  "a command that fails": [
    (lab) => Object.assign(lab, { stop: () => "exited with code 1" }),
    "inconclusive",
    1,
    /lnd-1 was not seen to stop within 10 s, and the command exited with code 1/,
  ],
  "a command that stops a standby": [
    (lab) => Object.assign(lab, { stop: () => lab.kill(lab.node(2)) }),
    "inconclusive",
    1,
    /lnd-2, a standby, stopped answering .* lnd-1 is SERVER_ACTIVE/,
  ],
  "a standby without etcd": [
    set(2, { reachesEtcd: false }),
    "fail",
    1,
    /lnd-1 was elected again, ahead of lnd-2/,
  ],
  "no password": [
    set(2, { finalState: "LOCKED" }),
    "fail",
    1,
    /^lnd-2 is LOCKED 60 s after the stop$/,
  ],
  "no wallet": [set(2, { finalState: "NON_EXISTING" }), "fail", 1, /has no wallet/],
  "a crash at startup": [
    set(2, { finalState: "down" }),
    "fail",
    1,
    /lnd-2 was elected, but stopped answering .* after it reached LOCKED/,
  ],
  "another key": [set(2, { publicKey: "other" }), "fail", 1, /different public key/],
  "another root key": [set(2, { acceptsMacaroon: false }), "fail", 1, /rejects the macaroon/],
  "a lost invoice": [set(2, { invoices: [] }), "fail", 1, /had stored: 1 invoice$/],
  "a lost settlement": [
    set(2, { invoices: [{ add_index: 1, r_hash: Buffer.from("first"), state: "OPEN" }] }),
    "fail",
    1,
    /the state of 1 invoice/,
  ],
  "no restart": [
    (lab) => Object.assign(lab, { restarts: false }),
    "fail",
    1,
    /lnd-1 does not answer/,
  ],
  "a gRPC route that never moves": [
    (lab) => {
      const { route } = lab;
      lab.route = (protocol) => (protocol === "gRPC" ? lab.node(1) : route(protocol));
    },
    "fail",
    1,
    /lnd-2 serves, but gRPC clients get WAITING_TO_START/,
  ],
  "a proxy that keeps its streams": [
    (lab) => Object.assign(lab, { stop: (node: FakeNode) => lab.freeze(node) }),
    "fail",
    1,
    /REST clients and gRPC clients still have a silent stream to lnd-1/,
  ],
  "a lost payment": [set(1, { payments: [1, 2] }), "fail", 1, /had stored: 2 payments/],
  "a standby that dies after the inspection": [
    (lab) => lab.clock.setTimer(5500, () => set(2, { state: "down" })(lab)),
    "fail",
    0,
    /lnd-2 is not steady: WAITING_TO_START, no answer/,
  ],
  "a backend that swallows a third of the requests": [
    (lab) => {
      const frozen = Object.assign(new FakeNode("frozen"), { state: "frozen" as const });
      let count = 0;
      lab.route = () => (++count % 3 === 0 ? frozen : lab.node(1));
    },
    "fail",
    0,
    /clients fail \(timeout\) in \d+ of/,
  ],
  "a stream that ends by itself": [
    (lab) => lab.clock.setTimer(5800, () => lab.endStreams(lab.node(1))),
    "fail",
    0,
    /cannot keep a stream open/,
  ],
  "a command that restarts every node": [
    (lab) => {
      lab.stop = async () => {
        for (const node of lab.nodes) lab.kill(node);
        await lab.clock.sleep(1000);
      };
    },
    "inconclusive",
    1,
    /lnd-2, a standby, stopped answering/,
  ],
  "a successor that crashes before it leaves WAITING_TO_START": [
    (lab) =>
      Object.assign(lab, { elect: (node: FakeNode) => Object.assign(node, { state: "down" }) }),
    "fail",
    1,
    /lnd-2, a standby, stopped answering/,
  ],
  "a route that returns to the old leader for a while": [
    (lab) => {
      const { route } = lab;
      lab.clock.setTimer(21_500, () => Object.assign(lab, { route: () => lab.node(1) }));
      lab.clock.setTimer(60_000, () => Object.assign(lab, { route }));
    },
    "fail",
    1,
    /a standby has answered \w+ clients for 10 s/,
  ],
  "a lost cancellation": [
    set(1, { invoices: [{ add_index: 1, r_hash: Buffer.from("first"), state: "CANCELED" }] }),
    "fail",
    1,
    /the state of 1 invoice/,
  ],
  "one cluster.id": [
    set(2, { config: { "db.backend": "etcd", "cluster.id": "lnd-1" } }),
    "fail",
    1,
    /lnd-2 has the same cluster\.id as lnd-1/,
  ],
  "a standby without macaroons": [
    set(2, { config: { "db.backend": "etcd", "no-macaroons": "true" } }),
    "fail",
    1,
    /lnd-2 does not check macaroons/,
  ],
  "a lost hold": [
    (lab) => {
      for (const [index, state] of ["ACCEPTED", "OPEN"].entries())
        lab.node(index + 1).invoices = [{ add_index: 1, r_hash: Buffer.from("first"), state }];
    },
    "fail",
    1,
    /the state of 1 invoice/,
  ],
  "a second outage": [
    (lab) => {
      const { route } = lab;
      lab.clock.setTimer(21_500, () => Object.assign(lab, { route: () => undefined }));
      lab.clock.setTimer(45_000, () => Object.assign(lab, { route }));
    },
    "fail",
    1,
    /clients fail .* for 10 s, while lnd-2 serves/,
  ],
  "a brief loss of the link to a standby": [
    (lab) => {
      lab.clock.setTimer(9000, () => set(2, { state: "down" })(lab));
      lab.clock.setTimer(10_000, () => set(2, { state: "WAITING_TO_START" })(lab));
    },
    "inconclusive",
    1,
    /lnd-2, a standby, stopped answering/,
  ],
  "a leader check that is off": [set(1, checkOff), "fail", 0, /^lnd-1 has its leader check off/],
  "a standby's leader check that is off": [
    set(2, checkOff),
    "fail",
    1,
    /^lnd-2 has its leader check off/,
  ],
  "a leader that never exits": [
    (lab) => useFreeze(lab, () => {}),
    "fail",
    1,
    /lnd-1 still serves beside lnd-2 after 60 s/,
  ],
};

for (const [name, [plant, status, stopCount, pattern]] of Object.entries(defects)) {
  test(`${name}: ${status} after ${stopCount} stops`, async () => {
    const lab = new FakeDeployment();
    plant(lab);
    const report = await lab.drill();
    assert.match(listMessages(report, status).join(), pattern);
    assert.equal(report.status, status);
    assert.equal(lab.commands.filter((command) => command.startsWith("stop")).length, stopCount);
    assert.ok(report.findings.at(-1)?.repair);
  });
}

test("a successor whose calls time out is not said to have crashed", async () => {
  const lab = new FakeDeployment();
  set(2, { finalState: "frozen" })(lab);
  const finding = (await lab.drill()).findings.at(-1);
  assert.match(finding?.message ?? "", /^lnd-2 .*timeout/);
  assert.match(finding?.likelyCause ?? "", /overloaded/);
});

test("an earlier timeout does not hide a successor's crash", async () => {
  const lab = new FakeDeployment();
  const node = lab.node(2);
  Object.defineProperty(node, "finalState", {
    get() {
      lab.clock.setTimer(6000, () => Object.assign(node, { state: "LOCKED" }));
      lab.clock.setTimer(8000, () => lab.kill(node));
      return "frozen";
    },
  });
  assert.match((await lab.drill()).findings.at(-1)?.likelyCause ?? "", /cannot start/);
});
