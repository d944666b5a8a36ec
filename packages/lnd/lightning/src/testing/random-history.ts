import { createSeededRandom } from "@leaderlab/clock";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { toChannelPointMessage } from "../channels/describe-channel.ts";
import { bytes, invoices, ln, send, toScript } from "./memory-lab.ts";
import type { MemoryNode } from "./memory-node.ts";
import type { RestartableLab } from "./restartable-lab.ts";

/** The random choices of one step. Equal labs turn them into equal calls. */
export interface Step {
  readonly kind: keyof typeof actions | "restart" | "crash";
  /** The step's position, which makes its amounts and preimages unique. */
  readonly id: number;
  readonly from: number;
  readonly to: number;
  /** Selects a channel, an invoice or a variant. */
  readonly choice: number;
}

interface Context extends Omit<Step, "from" | "to"> {
  readonly lab: RestartableLab;
  readonly from: MemoryNode;
  readonly to: MemoryNode;
}

const pick = <T>(items: readonly T[], choice: number) => items[choice % items.length];
const toPreimage = (id: number) => bytes(32, id + 1);

async function close({ lab, from, choice }: Context, force: boolean): Promise<unknown> {
  const open = lab.ledger.channelsOf(from.key).filter(({ closing }) => closing === undefined);
  const busy = open.filter(({ htlcs }) => htlcs.length > 0);
  const channel = pick(busy.length > 0 ? busy : open, choice);
  if (channel === undefined) return "no channel";
  const request = { channel_point: toChannelPointMessage(channel), force, no_wait: !force };
  return (await from.stream(ln.CloseChannel, request).take()).map((update) => update.update);
}

/** Settles or cancels one of the hold invoices that have accepted a payment. */
async function resolveHold({ lab, choice }: Context): Promise<unknown> {
  for (const node of lab.nodes.filter((node) => lab.isRunning(node))) {
    const listed = await node.call(ln.ListInvoices);
    const held = listed.invoices.find(({ state }) => state === "ACCEPTED");
    if (held === undefined) continue;
    return choice % 2 === 0
      ? node.call(invoices.SettleInvoice, { preimage: toPreimage(Number(held.memo)) })
      : node.call(invoices.CancelInvoice, { payment_hash: held.r_hash });
  }
  return "nothing is held";
}

async function pay({ from, to, id }: Context, isHeld: boolean): Promise<void> {
  const terms = { value: 20_000 + id, memo: String(id) };
  const { payment_request } = isHeld
    ? await to.call(invoices.AddHoldInvoice, { ...terms, hash: sha256(toPreimage(id)) })
    : await to.call(ln.AddInvoice, { ...terms, r_preimage: toPreimage(id) });
  // A payment is not retried after a restart, so it gets no other first hop to retry on.
  const outgoing_chan_ids = await from
    .call(ln.QueryRoutes, { pub_key: to.key, amt: terms.value })
    .then(
      ({ routes }) => routes.flatMap(({ hops }) => hops[0]?.chan_id ?? []),
      () => [],
    );
  send(from, { payment_request, max_parts: 1, outgoing_chan_ids });
}

const getStuck = ({ lab }: Context) => lab.lightning.failures.stuck;

const actions = {
  async open({ lab, from, to, id, choice }: Context) {
    const { address } = await from.call(ln.NewAddress);
    lab.ledger.deposit(toScript(address), 1_000_000n);
    lab.ledger.connect(from.key, to.key, false);
    await from.call(ln.OpenChannelSync, {
      node_pubkey: to.keyBytes,
      local_funding_amount: 500_000 + id,
      push_sat: 200_000,
      private: choice % 4 === 0,
      spend_unconfirmed: true,
    });
  },
  mine: ({ lab, choice }: Context) => void lab.ledger.mine(pick([1, 1, 3, 6, 6, 90], choice) ?? 1),
  pay: (context: Context) => pay(context, false),
  hold: (context: Context) => pay(context, true),
  resolveHold,
  stick(context: Context) {
    getStuck(context).isArmed = true;
    return pay(context, false);
  },
  release(context: Context) {
    const [payment] = getStuck(context)
      .list()
      .toSorted((a, b) => Number(a.amountMsat - b.amountMsat));
    if (payment) getStuck(context).release(payment, context.choice % 2 ? "rejected" : "delivered");
  },
  close: (context: Context) => close(context, false),
  forceClose: (context: Context) => close(context, true),
  stop: ({ lab, from }: Context) => lab.stop(from),
  start: ({ lab }: Context) => lab.startAll(),
};

const frequencies: Readonly<Record<Step["kind"], number>> = {
  open: 3,
  mine: 5,
  pay: 3,
  hold: 4,
  resolveHold: 2,
  stick: 1,
  release: 1,
  close: 2,
  forceClose: 1,
  stop: 1,
  start: 1,
  restart: 2,
  crash: 2,
};

/** Returns `length` random steps for a lab of `size` nodes. The first ones open channels. */
export function createHistory(seed: number, length: number, size: number): readonly Step[] {
  const random = createSeededRandom(seed);
  const below = (limit: number) => Buffer.from(random.nextBytes(4)).readUInt32BE() % limit;
  const kinds = Object.entries(frequencies).flatMap(([kind, count]) => Array(count).fill(kind));
  const start = ["open", "open", "mine", "open"];
  return Array.from({ length }, (_, id) => {
    const from = below(size);
    const to = (from + 1 + below(size - 1)) % size;
    return { kind: start[id] ?? kinds[below(kinds.length)], id, from, to, choice: below(12) };
  });
}

/** Plays any step but a restart. Returns its result, or "refused" if a node refuses it. */
export async function playStep(lab: RestartableLab, step: Step): Promise<unknown> {
  const [from, to] = [lab.nodes[step.from], lab.nodes[step.to]] as [MemoryNode, MemoryNode];
  const kind = step.kind as keyof typeof actions;
  const needsBoth = ["open", "pay", "hold", "stick"].includes(kind);
  const needed = needsBoth ? [from, to] : ["close", "forceClose"].includes(kind) ? [from] : [];
  if (!needed.every((node) => lab.isRunning(node))) return "offline";
  try {
    return await actions[kind]({ ...step, lab, from, to });
  } catch (error) {
    if ((error as Error).name === "TypeError") throw error;
    return "refused";
  }
}
