import assert from "node:assert/strict";
import { test } from "node:test";
import type { DrillReport } from "./model.ts";
import { FakeDeployment, FakeNode } from "./testing/fake-deployment.ts";

const listMessages = ({ findings }: DrillReport, status: string) =>
  findings.filter((finding) => finding.status === status).map(({ message }) => message);

/** Freezes the leader, behind a proxy that closes its streams. */
function useFreeze(lab: FakeDeployment, onResume: (node: FakeNode) => void): void {
  lab.stop = (node) => {
    lab.freeze(node);
    lab.clock.setTimer(3000, () => lab.endStreams(node));
  };
  lab.restore = (node) => {
    node.state = "SERVER_ACTIVE";
    onResume(node);
  };
}

test("every node takes over once, and each phase is measured", async () => {
  const lab = new FakeDeployment(3);
  const report = await lab.drill();
  assert.equal(report.status, "pass");
  assert.deepEqual(lab.commands, ["stop lnd-1", "stop lnd-2", "stop lnd-3"]);
  assert.deepEqual(
    report.failovers.map(({ to }) => to),
    ["lnd-2", "lnd-3", "lnd-1"],
  );
  for (const { downtimeMs, electionMs, takeoverMs, routingMs } of report.failovers) {
    assert.ok(electionMs >= 10_000 && electionMs <= 10_600, `election: ${electionMs}`);
    assert.ok(Math.abs(takeoverMs - 4000) <= 300 && routingMs <= 300);
    assert.equal(downtimeMs, electionMs + takeoverMs + routingMs);
  }
  const messages = listMessages(report, "pass");
  assert.deepEqual(
    [messages[0], messages.at(-1)],
    [
      "lnd-1 serves, lnd-2 and lnd-3 wait, and clients reach only lnd-1 (regtest)",
      "same key, certificate, macaroon and data; streams ended; every node came back",
    ],
  );
  assert.deepEqual(report.notTested, [
    "a partitioned leader",
    "connections to peers",
    "a successor beyond its first seconds",
    "a frozen leader",
  ]);
});

test("a resumed leader that exits at its leader check is a warning", async () => {
  const lab = new FakeDeployment();
  useFreeze(lab, (node) => lab.clock.setTimer(20_000, () => lab.kill(node)));
  const report = await lab.drill();
  assert.equal(report.status, "pass");
  assert.match(
    listMessages(report, "warning")[0] ?? "",
    /^split brain: lnd-1 and lnd-2 both served for (19|20)\.\d s$/,
  );
  assert.deepEqual(lab.commands, ["stop lnd-1", "restore lnd-1", "stop lnd-2", "restore lnd-2"]);
});

test("a standby's answers during the gap, several certificates and an empty wallet are named in a pass", async () => {
  const lab = new FakeDeployment();
  const { route } = lab;
  lab.route = (protocol) =>
    route(protocol) ?? lab.nodes.find(({ state }) => state === "WAITING_TO_START");
  lab.node(2).certificate = "own";
  lab.trusted.push("own");
  for (const node of lab.nodes) node.invoices = [];
  const report = await lab.drill();
  assert.equal(report.status, "pass");
  assert.match(
    listMessages(report, "warning").join(),
    /^a standby answered \d+ .* different certificates/,
  );
  assert.match(listMessages(report, "pass").join(), /same key and macaroon;/);
  assert.match(report.notTested.join(), /,the data/);
});

type Plant = (lab: FakeDeployment) => unknown;
const set =
  (number: number, fields: Partial<FakeNode>): Plant =>
  (lab) =>
    Object.assign(lab.node(number), fields);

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
    /lnd-1 still serves after 10 s, and the command exited with code 1/,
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
    /lnd-2 was elected, but no longer answers/,
  ],
  "another key": [set(2, { publicKey: "other" }), "fail", 1, /different public key/],
  "another root key": [set(2, { acceptsMacaroon: false }), "fail", 1, /rejects the macaroon/],
  "a lost invoice": [set(2, { invoices: [] }), "fail", 1, /had stored: 1 invoice$/],
  "a lost settlement": [
    set(2, { invoices: [{ add_index: 1, r_hash: Buffer.from("first"), state: "OPEN" }] }),
    "fail",
    1,
    /the final state of 1 invoice/,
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
    /lnd-2 does not answer/,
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
    (lab) => Object.assign(lab, { elect: (node: FakeNode) => lab.kill(node) }),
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
    /the final state of 1 invoice/,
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
  "no leader check": [
    (lab) => useFreeze(lab, () => {}),
    "fail",
    1,
    /lnd-1 is SERVER_ACTIVE 60 s after/,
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

test("a third node that is never elected, or is elected too, fails the drill", async () => {
  const lab = new FakeDeployment(3);
  lab.node(3).reachesEtcd = false;
  assert.deepEqual(listMessages(await lab.drill(), "fail"), [
    "lnd-1 was elected again, ahead of lnd-3",
  ]);
  const stale = new FakeDeployment(3);
  stale.stop = (node) => {
    stale.kill(node);
    stale.clock.setTimer(10_000, () => stale.elect(stale.node(3)));
  };
  assert.deepEqual(listMessages(await stale.drill(), "fail"), [
    "lnd-2 and lnd-3 were elected at the same time",
  ]);
});

test("without a standby, or without consent, nothing is stopped", async () => {
  const lab = new FakeDeployment();
  const reports = [
    await lab.drill({}, []),
    await lab.drill({}, [lab.node(1)]),
    await lab.drill({ confirm: async () => false }),
  ];
  assert.deepEqual(new Set(reports.map(({ status }) => status)), new Set(["inconclusive"]));
  assert.deepEqual(lab.commands, []);
});

test("a defect that appears while the operator is asked prevents the stop", async () => {
  const lab = new FakeDeployment();
  const report = await lab.drill({ confirm: async () => Boolean(set(2, { state: "down" })(lab)) });
  assert.deepEqual([report.status, lab.commands], ["fail", []]);
});

test("a failure or an interruption restores the node, and reports the state that is left", async () => {
  for (const isInterrupted of [false, true]) {
    const lab = new FakeDeployment();
    Object.assign(lab, { restarts: false, restore: (node: FakeNode) => lab.start(node) });
    lab.node(2).finalState = "LOCKED";
    if (isInterrupted) lab.clock.setTimer(8000, () => lab.abortController.abort());
    const { status, finalState } = await lab.drill();
    assert.equal(status, isInterrupted ? "inconclusive" : "fail");
    assert.deepEqual(lab.commands, ["stop lnd-1", "restore lnd-1"]);
    assert.deepEqual(finalState.slice(0, 3), [
      "lnd-1 is WAITING_TO_START",
      "lnd-2 is LOCKED",
      "REST clients fail (ECONNREFUSED)",
    ]);
  }
});

const harmless: Record<string, Plant> = {
  "a slow shutdown": (lab) => {
    lab.stop = (node) => lab.clock.setTimer(40_000, () => lab.kill(node));
  },
  "a brief loss of the link to the successor": (lab) => {
    lab.clock.setTimer(21_500, () => set(2, { state: "down" })(lab));
    lab.clock.setTimer(22_500, () => set(2, { state: "SERVER_ACTIVE" })(lab));
  },
  "one lost probe": (lab) => {
    const { route } = lab;
    let count = 0;
    lab.route = (protocol) => (++count === 10 ? undefined : route(protocol));
  },
  "an older payment that succeeds during the drill": (lab) => {
    const payments = Array.from({ length: 30 }, (_, index) => index + 1);
    lab.node(1).payments = payments.filter((index) => index !== 29);
    lab.node(2).payments = payments;
    lab.clock.setTimer(10_000, () => set(1, { payments })(lab));
  },
};

for (const [name, plant] of Object.entries(harmless)) {
  test(`${name} does not fail a sound cluster`, async () => {
    const lab = new FakeDeployment();
    plant(lab);
    const report = await lab.drill();
    assert.equal(report.status, "pass", JSON.stringify(report.findings.at(-1)));
  });
}

test("commands that never exit are given up, and Ctrl-C during the restore keeps the failure", async () => {
  const lab = new FakeDeployment();
  lab.node(2).finalState = "NON_EXISTING";
  const never = new Promise(() => {});
  lab.stop = (node) => {
    lab.kill(node);
    return never;
  };
  lab.restore = () => {
    lab.abortController.abort();
    return never;
  };
  const report = await lab.drill();
  assert.equal(report.status, "fail");
  assert.deepEqual(listMessages(report, "warning"), [
    "for lnd-1, --stop did not exit, and was killed",
    "for lnd-1, --restore did not exit, and was killed",
  ]);
});

test("settings that differ between the nodes are named without their values", async () => {
  const lab = new FakeDeployment();
  lab.node(2).config = { "db.backend": "etcd", "accept-keysend": "true", lnddir: "/secret" };
  assert.deepEqual(listMessages(await lab.drill(), "warning"), [
    "the nodes differ in accept-keysend",
  ]);
});

test("a restore that leaves two leaders is reported", async () => {
  const lab = new FakeDeployment();
  lab.restarts = false;
  lab.node(2).reachesEtcd = false;
  lab.restore = () => {
    for (const node of lab.nodes) node.state = "UNLOCKED";
  };
  assert.deepEqual(listMessages(await lab.drill(), "warning"), [
    "lnd-1 and lnd-2 are both elected now",
  ]);
});
