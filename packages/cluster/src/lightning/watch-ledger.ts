import type { Timer } from "@leaderlab/clock";
import type { AttemptChange, Channel, Ledger, LedgerEvent } from "@leaderlab/ledger";
import { clusterName, type LabNode } from "@leaderlab/lnd-sim";
import { lightning } from "@leaderlab/proto/lnd";
import type { Cluster } from "../cluster/running-cluster.ts";
import type { ChannelBalances } from "../timeline/state/money-event.ts";
import { askNode } from "./ask-node.ts";

type Recorder = Pick<Cluster, "timeline" | "clock">;
type NameOf = (identity: string) => string;

/** A payment has failed when its payer makes no further attempt for this long. */
const retryMs = 500;

/** Puts channels, their balances, payments with their routes, and blocks on the timeline from now on. */
export async function watchLedger(
  ledger: Ledger,
  cluster: Recorder,
  peers: readonly LabNode[],
): Promise<void> {
  const names = new Map<string, string>();
  for (const peer of peers) {
    const info = await askNode(peer, (client, settings) =>
      client.unary(lightning.methods.GetInfo, {}, settings),
    );
    names.set(info.identity_pubkey, peer.name);
  }
  // The nodes of the cluster share one identity. A route may also name a key that is not on the network.
  const nameOf = (identity: string) =>
    names.get(identity) ?? (ledger.nodeOf(identity) ? clusterName : identity.slice(0, 8));
  ledger.onEvent = recordChanges(cluster, nameOf);
  ledger.payments.onChange = recordPayments(cluster, nameOf);
  ledger.onClosing = (channel) => {
    if (channel.closing === undefined) return;
    const { by, isForced } = channel.closing;
    cluster.timeline.append({ kind: "channelClosed", by: nameOf(by), isForced });
    ledger.onEvent({ kind: "channel", change: "CHANNEL_UPDATE", channel });
  };
}

/** The ledger reports each small step to each node. What happens in one go becomes one event. */
function recordChanges({ timeline }: Recorder, nameOf: NameOf): (event: LedgerEvent) => void {
  const recorded = new WeakMap<Channel, ChannelBalances>();
  const changed = new Set<Channel>();
  const nothingMined = { blocks: 0, height: 0, transactions: 0 };
  let mined = nothingMined;
  const flush = () => {
    if (mined.blocks > 0) timeline.append({ kind: "blocksMined", ...mined });
    mined = nothingMined;
    for (const channel of changed) {
      const [before, now] = [recorded.get(channel), balancesOf(channel, nameOf)];
      if (JSON.stringify(before) === JSON.stringify(now)) continue;
      recorded.set(channel, now);
      const hasOpened = now.status === "open" && before?.status !== "open";
      timeline.append({ kind: hasOpened ? "channelOpened" : "channelChanged", ...now });
    }
    changed.clear();
  };
  return (event) => {
    if (event.kind !== "channel" && event.kind !== "block") return;
    if (changed.size === 0 && mined.blocks === 0) queueMicrotask(flush);
    if (event.kind === "channel") changed.add(event.channel);
    else {
      const { height, transactions } = event.block;
      mined = {
        blocks: mined.blocks + 1,
        height,
        transactions: mined.transactions + transactions.length - 1,
      };
    }
  };
}

const satoshisOf = (msat: bigint) => Number(msat / 1000n);

function balancesOf(channel: Channel, nameOf: NameOf): ChannelBalances {
  const { point, funder, fundee, capacity } = channel.terms;
  const { localMsat, remoteMsat, unsettledMsat } = channel.viewOf(funder);
  return {
    channelPoint: `${point.txid}:${point.index}`,
    status: channel.status,
    from: nameOf(funder),
    to: nameOf(fundee),
    capacity: Number(capacity),
    fromBalance: satoshisOf(localMsat),
    toBalance: satoshisOf(remoteMsat),
    inFlight: satoshisOf(unsettledMsat),
  };
}

/** The ledger knows attempts; several can make one payment. */
function recordPayments(
  { timeline, clock }: Recorder,
  nameOf: NameOf,
): (change: AttemptChange) => void {
  /** Also those of a scenario's steps, which record their beginning and their end themselves. */
  const underWay = new Set<string>();
  const own = new Map<string, { attempts: number; givingUp?: Timer }>();
  timeline.onEvent((event) => {
    if (event.kind === "paymentSent") underWay.add(event.payment);
    if (event.kind === "paymentEnded") underWay.delete(event.payment);
  });
  const end = (payment: string, isSettled: boolean) => {
    own.delete(payment);
    timeline.append({ kind: "paymentEnded", payment, isSettled });
  };
  const begin = (payment: string, { from, whole, route: { hops, totalMsat } }: AttemptChange) => {
    const last = hops.at(-1);
    if (last === undefined) return;
    if (!underWay.has(payment)) {
      own.set(payment, { attempts: 0 });
      const satoshis = satoshisOf(whole?.amountMsat ?? last.forwardMsat);
      timeline.append({
        kind: "paymentSent",
        payment,
        from: nameOf(from),
        to: nameOf(last.to),
        satoshis,
      });
    }
    const route = [from, ...hops.map(({ to }) => to)].map(nameOf);
    const amounts = {
      satoshis: satoshisOf(last.forwardMsat),
      feeMsat: Number(totalMsat - last.forwardMsat),
    };
    timeline.append({ kind: "paymentRouted", payment, route, ...amounts });
  };
  return (change) => {
    const { status } = change;
    const { hash } = change.whole ?? change;
    if (status === "sent") begin(hash, change);
    const payment = own.get(hash);
    if (payment === undefined) return;
    payment.givingUp?.cancel();
    payment.attempts += status === "sent" ? 1 : -1;
    if (payment.attempts > 0) return;
    if (status === "settled") end(hash, true);
    else payment.givingUp = clock.setTimer(retryMs, () => end(hash, false));
  };
}
