/** The calls of a `Lab` as fast-check commands, with what each may do and must leave behind. */
import assert from "node:assert/strict";
import type { Lab, LabOptions } from "@leaderlab/lab-core";
import * as fc from "fast-check";
import { callRest } from "../harness/lab-app.ts";

/** One call. */
export interface Call {
  readonly text: string;
  /** Matches the changes that the call may make, as `listChanges` names them. */
  readonly effects?: RegExp;
  /** Whether no call may overlap with it. A payment rightly waits for a node that is paused midway. */
  readonly runsAlone?: boolean;
  run(lab: Lab): Promise<unknown>;
  /** Checks the lab after the call has resolved, if no other call overlapped with it. */
  verify?(lab: Lab): unknown;
}

const eventsByAction = {
  kill: "killed|Stopped",
  stop: "stopping|killed|Stopped|Resumed",
  start: "Started",
  restart: "stopping|killed|Stopped|Resumed|Started",
  pause: "[pP]aused",
  resume: "[rR]esumed",
} as const;

function control(name: string, action: keyof typeof eventsByAction): Call {
  const subject = name.startsWith("etcd") ? "etcd" : name === "lnd" ? "lnd" : name;
  return {
    text: `${name}.${action}()`,
    effects: new RegExp(`^${subject}.* \\w*(${eventsByAction[action]})$`),
    run: async (lab) => lab.node(name)[action](),
    verify(lab) {
      if (!/^(lnd-|alice)/.test(name)) return;
      const { state, isPaused } = lab.node(name);
      if (action === "kill" || action === "stop") assert.equal(state, undefined);
      if (action === "pause" || action === "resume") assert.equal(isPaused, action === "pause");
    },
  };
}

function inject(spec: Parameters<Lab["fault"]>[0], forMs: number | undefined): Call {
  return {
    text: `fault(${JSON.stringify(spec)}, ${forMs})`,
    effects: /faultInjected$|[pP]aused$|^etcd.* \w+Stopped$/,
    run: (lab) => lab.fault(spec, forMs === undefined ? {} : { forMs }),
  };
}

const waitForLeader: Call = {
  text: "waitForLeader()",
  run: (lab) => lab.waitForLeader(),
  async verify(lab) {
    // The State service needs no database. A fault may still cut the proxy off.
    if (lab.faults.length > 0) return;
    assert.equal(lab.node("lnd").state, "SERVER_ACTIVE");
    assert.equal((await callRest(lab.node("lnd"), "/v1/state")).state, "SERVER_ACTIVE");
  },
};

const listOpenChannels = (lab: Lab) => lab.status().channels.map((each) => each.channelPoint);

const pay: Call = {
  text: "pay()",
  runsAlone: true,
  async run({ counterparty }) {
    const { invoice } = await counterparty.createInvoice({ payee: "lnd", satoshis: 1 });
    assert.equal((await counterparty.pay(invoice, { from: "alice" })).status, "settled");
  },
};

const otherCalls: readonly Call[] = [
  pay,
  pay,
  { text: "heal()", run: (lab) => lab.heal(), verify: (lab) => assert.deepEqual(lab.faults, []) },
  { text: "advance(2s)", run: (lab) => lab.advance("2s") },
  { text: "advance(70s)", run: (lab) => lab.advance("70s") },
  { text: "time.pause()", run: async (lab) => lab.time.pause() },
  { text: "time.resume()", run: async (lab) => lab.time.resume() },
  { text: "addPeer(bob)", effects: /^(bob|chain) /, run: (lab) => lab.addPeer("bob") },
  ...["bob", "alice"].map((name) => ({
    text: `removePeer(${name})`,
    effects: new RegExp(`^(${name}|chain) `),
    run: (lab: Lab) => lab.removePeer(name, { force: true }),
  })),
  ...["lnd-1", "lnd-2", "alice"].map((name) => ({
    text: `setNode(${name})`,
    effects: new RegExp(`^${name} `),
    run: (lab: Lab) => lab.setNode(name, { alias: "changed" }),
  })),
  ...["lnd:alice=100000", "alice:lnd=100000", "bob:alice=100000"].map((channel) => ({
    text: `openChannel(${channel})`,
    effects: /^chain /,
    run: (lab: Lab) => lab.openChannel(channel),
  })),
  ...[false, true].map((force) => ({
    text: `closeChannel(force: ${force})`,
    effects: /^chain /,
    run: (lab: Lab) => lab.closeChannel(listOpenChannels(lab)[0] ?? "none", { force }),
  })),
  { text: "mine()", effects: /^chain /, run: (lab) => lab.counterparty.mine() },
  { text: "stopPeer(alice)", effects: /^alice /, run: (lab) => lab.counterparty.stopPeer("alice") },
];

const actions = fc.constantFrom(
  ...(Object.keys(eventsByAction) as (keyof typeof eventsByAction)[]),
);
const faults = fc.constantFrom<Parameters<Lab["fault"]>[0]>(
  { kind: "partition", link: "lnd:etcd" },
  { kind: "partition", link: "*:etcd" },
  { kind: "partition", link: "lnd-2:etcd" },
  { kind: "latency", link: "lnd-1:etcd", latencyMs: 5 },
  { kind: "pause", node: "lnd-1" },
  { kind: "etcdDown" },
);

/** Generates the calls that make sense for a lab with these options. */
export function arbitraryCall({ etcdMembers = 1 }: LabOptions): fc.Arbitrary<Call> {
  const names = ["lnd", "lnd-1", "lnd-1", "lnd-2", "alice", "etcd"];
  const name = fc.constantFrom(...names, ...(etcdMembers > 1 ? ["etcd-1", "etcd-2"] : []));
  const forMs = fc.constantFrom(undefined, undefined, 500);
  return fc.oneof(
    { weight: 9, arbitrary: fc.tuple(name, actions).map((args) => control(...args)) },
    { weight: 2, arbitrary: fc.tuple(faults, forMs).map((args) => inject(...args)) },
    { weight: 3, arbitrary: fc.constant(waitForLeader) },
    { weight: 7, arbitrary: fc.constantFrom(...otherCalls) },
  );
}

/** The events that only a call causes. A fault that ends by itself resumes and starts processes. */
const causedByCalls =
  /^(killed|stopping|nodeStarted|paused|faultInjected|(etcd|member)(Stopped|Paused))$/;

/** Returns a function that names the changes since its last call, such as `lnd-1 killed`. */
export function trackChanges(lab: Lab): () => readonly string[] {
  const describe = () => {
    const { nodes, height } = lab.status();
    return [`chain ${height}`, ...nodes.map(({ name, alias }) => `${name} is called ${alias}`)];
  };
  let before = describe();
  const changes: string[] = [];
  lab.timeline.onEvent((event) => {
    if (!causedByCalls.test(event.kind) || "killedBy" in event) return;
    const subject = "node" in event ? event.node : event.kind === "faultInjected" ? "lab" : "etcd";
    changes.push(`${subject} ${event.kind}`);
  });
  return () => {
    const [old, now] = [before, describe()];
    before = now;
    const added = now.filter((fact) => !old.includes(fact));
    return [...changes.splice(0), ...added, ...old.filter((fact) => !now.includes(fact))];
  };
}
