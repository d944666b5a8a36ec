import { connect } from "../chain/steps.ts";
import { defineStory, type StoryDefinition } from "../play-story.ts";
import type { Story } from "../story.ts";
import { alice, at, bob, carol, list, nodeNames } from "../values.ts";
import * as channels from "./actions/channels.ts";
import * as invoices from "./actions/invoices.ts";
import { useMacaroon } from "./actions/macaroons.ts";
import * as payments from "./actions/payments.ts";
import { restart } from "./actions/restarts.ts";
import * as routing from "./actions/routing.ts";
import * as streams from "./actions/streams.ts";
import * as wallet from "./actions/wallet.ts";
import { Dice } from "./dice.ts";
import { type Action, Sequence } from "./sequence.ts";
import { chooseFlags } from "./settings.ts";
import { untilGossiped } from "./waits.ts";

/** The title of the steps that compare the channels' balances after an action. */
export const checkpointTitle = "checkpoint";

const everydayActions: Readonly<Record<string, readonly [weight: number, action: Action]>> = {
  addInvoice: [4, invoices.addInvoice],
  lookUp: [6, invoices.lookUp],
  decode: [2, invoices.decode],
  listInvoices: [4, invoices.listInvoices],
  cancel: [2, invoices.cancel],
  settle: [2, invoices.settle],
  deleteInvoice: [2, invoices.deleteInvoice],
  payNew: [9, payments.payNew],
  pay: [3, payments.pay],
  payNearBalance: [3, payments.payNearBalance],
  rebalance: [2, payments.rebalance],
  paySpontaneously: [4, payments.paySpontaneously],
  payByRoute: [2, payments.payByRoute],
  payHoldInvoice: [4, payments.payHoldInvoice],
  outwait: [1, payments.outwait],
  expire: [1, payments.expire],
  track: [3, payments.track],
  listPayments: [4, payments.listPayments],
  deletePayments: [2, payments.deletePayments],
  queryRoutes: [5, routing.queryRoutes],
  estimateRouteFee: [3, routing.estimateRouteFee],
  changePolicy: [3, routing.changePolicy],
  disableChannel: [1, routing.disableChannel],
  viewChannels: [5, routing.viewChannels],
  viewGraph: [4, routing.viewGraph],
  listForwards: [3, routing.listForwards],
  useMissionControl: [2, routing.useMissionControl],
  viewLifecycle: [2, channels.viewLifecycle],
  newAddress: [2, wallet.newAddress],
  sendCoins: [3, wallet.sendCoins],
  sendOutputs: [1, wallet.sendOutputs],
  estimateFee: [2, wallet.estimateFee],
  lease: [2, wallet.lease],
  spendWithPsbt: [2, wallet.spendWithPsbt],
  viewWallet: [5, wallet.viewWallet],
  mineBlocks: [2, wallet.mineBlocks],
  useMacaroon: [4, useMacaroon],
  subscribe: [6, streams.subscribe],
  readStream: [7, streams.readStream],
};

/** These take many seconds each. A sequence has each of them once, at a random position. */
const incidents: Readonly<Record<string, Action>> = {
  restart,
  useParallelChannels: channels.useParallelChannels,
  replaceChannel: channels.replaceChannel,
  forceClose: channels.forceClose,
};

type NamedAction = readonly [name: string, action: Action];

function chooseActions(seed: number, count: number): readonly NamedAction[] {
  const dice = new Dice(seed, -2);
  const choices = Object.entries(everydayActions).map(
    ([name, [weight, action]]) => [weight, [name, action]] as const,
  );
  const actions = Array.from({ length: count }, () => dice.weighted<NamedAction>(choices));
  for (const incident of Object.entries(incidents))
    actions.splice(dice.between(count >> 2, count), 0, incident);
  return [["openTriangle", openTriangle], ...actions];
}

/** Funds the wallets, and opens a triangle of channels. The last one may be private. */
async function openTriangle(q: Sequence): Promise<void> {
  const { story, dice } = q;
  const plans = [
    { ends: [alice, bob], local_funding_amount: 900_000, push_sat: 250_000, private: false },
    { ends: [bob, carol], local_funding_amount: 650_000, push_sat: 120_000, private: false },
    {
      ends: [carol, alice],
      local_funding_amount: 420_000,
      push_sat: 160_000,
      private: dice.chance(0.5),
    },
  ] as const;
  const opened = [];
  for (const { ends, ...fields } of plans) {
    await story.fund(ends[0], 2_000_000);
    await connect(story, ends[0], ends[1]);
    opened.push({ channel: await channels.requestChannel(q, ends, fields), fields });
    await story.mine(1);
    await story.fund(ends[0], 300_000, dice.pick(["TAPROOT_PUBKEY", "NESTED_PUBKEY_HASH"]));
  }
  await story.mine(5);
  for (const { channel, fields } of opened) {
    if (channel === undefined) throw new Error("A channel of the triangle was refused.");
    await channels.adoptChannel(q, channel, fields.private);
  }
  await untilGossiped(q);
}

/** Records the balances, and makes the nodes forget failures, whose penalty fades with time. */
async function checkpoint(story: Story): Promise<void> {
  for (const node of [alice, bob])
    await story.get(`${node} ${checkpointTitle}`, node, "/v1/channels", {
      view: channels.listBalances,
    });
  for (const node of nodeNames) {
    const pairs = list(await story.ask(node, "GET", "/v2/router/mc"), "pairs");
    if (pairs.some((pair) => at(pair, "history.fail_time") !== "0"))
      await story.ask(node, "POST", "/v2/router/mc/reset", {});
  }
}

/** Defines the story of a seed, with this many everyday actions and each incident. */
export function defineSequence(seed: number, actionCount = 120): StoryDefinition {
  const play = async (story: Story) => {
    const q = new Sequence(story, seed);
    const actions = chooseActions(seed, actionCount);
    for (const [index, [name, action]] of actions.entries()) {
      q.beginAction(name);
      q.allowsRaces = index > 0.85 * actions.length;
      await action(q);
      if (q.hasMovedFunds) await checkpoint(story);
    }
    q.beginAction("end");
    for (const node of nodeNames) await streams.unsubscribe(q, node);
  };
  return defineStory({ flags: chooseFlags(seed), chapters: { play } });
}
