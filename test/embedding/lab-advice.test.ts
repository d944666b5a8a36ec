/** In any state, doing what a call's error says makes the call succeed. */
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { type Lab, LabError, type LabOptions } from "@leaderlab/lab-core";
import { PaymentError } from "@leaderlab/lnd-sim";
import * as fc from "fast-check";
import { startHurriedLab } from "../harness/hurried-lab.ts";
import { layouts } from "./lab-layouts.ts";

/** What a call needs, created while the lab is healthy. */
interface Props {
  readonly channelPoint: string;
  readonly ownInvoice: string;
  readonly peerInvoice: string;
  /** Becomes true when a message says to pay with `wait`. */
  wait: boolean;
}

const calls: Record<string, (lab: Lab, props: Props) => Promise<unknown>> = {
  waitForLeader: (lab) => lab.waitForLeader(),
  openChannel: (lab) => lab.openChannel("lnd:alice=100000"),
  closeChannel: (lab, { channelPoint }) => lab.closeChannel(channelPoint),
  forceClose: (lab, { channelPoint }) => lab.closeChannel(channelPoint, { force: true, by: "lnd" }),
  removePeer: (lab) => lab.removePeer("alice"),
  fund: (lab) => lab.counterparty.fund("lnd", 5000),
  createInvoice: (lab) => lab.counterparty.createInvoice({ payee: "alice" }),
  cancelInvoice: (lab, { ownInvoice }) => lab.counterparty.cancelInvoice(ownInvoice),
  receive: (lab, { ownInvoice, wait }) => lab.counterparty.pay(ownInvoice, { wait }),
  send: (lab, { peerInvoice, wait }) => lab.counterparty.pay(peerInvoice, { wait }),
  missedEvents: (lab) => lab.counterparty.missedEvents(),
};

const act = (name: string, action: "kill" | "stop" | "pause") => async (lab: Lab) =>
  lab.node(name)[action]();

const disruptions: Record<string, (lab: Lab) => Promise<unknown>> = {
  killLeader: act("lnd", "kill"),
  stopLeader: act("lnd", "stop"),
  pauseLeader: act("lnd", "pause"),
  killSecond: act("lnd-2", "kill"),
  pauseSecond: act("lnd-2", "pause"),
  killPeer: act("alice", "kill"),
  pausePeer: act("alice", "pause"),
  killEtcd: act("etcd", "kill"),
  pauseEtcd: act("etcd", "pause"),
  killMember: act("etcd-2", "kill"),
  pauseMember: act("etcd-1", "pause"),
  partition: (lab) => lab.fault({ kind: "partition", link: "*:etcd" }),
  async holdLeader(lab) {
    const node = lab.node("lnd");
    node.override({ holdIn: "LOCKED" });
    await node.kill();
    await node.start();
  },
};

/** Does everything that a message says. It fails if a remedy is refused, or if there is none. */
async function followAdvice(message: string, lab: Lab, props: Props): Promise<void> {
  const remedies = [...message.matchAll(/(\S+) (?:is|has|does|serves) [^(;]*\(([^)]+)\)/g)];
  assert.notEqual(remedies.length, 0, `there is no remedy in: ${message}`);
  const follow = async ([, name = "", remedy]: RegExpMatchArray) => {
    if (remedy === "start it") return lab.node(name).start();
    if (remedy === "resume it") return lab.node(name).resume();
    if (remedy === "heal it") return lab.heal();
    if (remedy === "override its holdIn") return lab.node(name).override({ holdIn: null });
    // If the wait runs into an obstacle, the next round's message has to name it.
    if (remedy === "wait for it") return lab.waitForLeader().catch(() => {});
    assert.equal(remedy, "pay with the option wait", message);
    props.wait = true;
  };
  // A node's start waits for etcd, so the remedies overlap.
  await Promise.all([...new Map(remedies.map((each) => [each[0], each])).values()].map(follow));
}

/** A remedy may uncover another problem, as when a resumed leader has yet to be replaced. */
const maxRounds = 4;

async function play(options: LabOptions, steps: readonly string[], call: string): Promise<void> {
  await using lab = await startHurriedLab(options);
  const create = async (payee: string) =>
    (await lab.counterparty.createInvoice({ payee, satoshis: 5 })).invoice;
  const props: Props = {
    channelPoint: lab.status().channels[0]?.channelPoint ?? "",
    ownInvoice: await create("lnd"),
    peerInvoice: await create("alice"),
    wait: false,
  };
  for (const step of steps) {
    // Not every lab has each process, and an earlier step may rule a later one out.
    await disruptions[step]?.(lab).catch((error) => assert.ok(error instanceof LabError, error));
    lab.slowDown();
  }
  const messages: string[] = [];
  for (;;) {
    const error = await calls[call]?.(lab, props).then(
      () => undefined,
      (error: Error) => error,
    );
    lab.slowDown();
    if (error === undefined) return;
    // A payment that timed out was still in flight, as its message said.
    const isRepeat = /already_paid|in_flight|payment is in transition/;
    if (error instanceof PaymentError && isRepeat.test(error.reason + error.message)) {
      return assert.match(messages.join(), /may still be in flight|look up the invoice/);
    }
    const { message } = error;
    assert.ok(
      error instanceof PaymentError || Reflect.get(error, "code") === "LAB_UNAVAILABLE",
      error,
    );
    assert.ok(messages.push(message) <= maxRounds, messages.join("\n"));
    await followAdvice(message, lab, props).catch((cause) => {
      throw new Error(`${cause.message}, after:\n${messages.join("\n")}`, { cause });
    });
    lab.slowDown();
  }
}

const callNames = Object.keys(calls);
const arbitrarySteps = fc.uniqueArray(fc.constantFrom(...Object.keys(disruptions)), {
  minLength: 1,
  maxLength: 3,
});
// A lab with direct payments has no channel of its own.
const network = { peers: ["alice"], channels: ["lnd:alice=10000000,5000000"] };
const quickLayouts = layouts
  .filter(({ db }) => db !== "postgres")
  .map((options): LabOptions => ({ ...options, ...network, clock: "virtual" }));

describe("doing what the message says makes the call succeed", { concurrency: 4 }, async () => {
  for (const seed of getSeeds(callNames.length)) {
    const call = callNames[seed % callNames.length] ?? "";
    const arbitrary = fc.noBias(fc.tuple(fc.constantFrom(...quickLayouts), arbitrarySteps));
    for (const [options, steps] of await fc.sample(arbitrary, { seed, numRuns: 1 })) {
      const title = `${call} after ${steps} in ${JSON.stringify(options)}`;
      test(`${title}, with LEADERLAB_SEED=${seed}`, { timeout: 600_000 }, () =>
        play(options, steps, call),
      );
    }
  }
});
