import type { Timer } from "@leaderlab/clock";
import type { AttemptChange, Channel, Ledger, LedgerEvent } from "@leaderlab/ledger";
import { type CallableNode, clusterName } from "@leaderlab/lnd-sim";
import { lightning } from "@leaderlab/proto/lnd";
import type { Cluster } from "../cluster/cluster-api.ts";
import type { ChannelBalances } from "../timeline/state/ledger-events.ts";
import { callNode } from "./call-node.ts";

type Recorder = Pick<Cluster, "timeline" | "clock">;
type NameResolver = (identity: string) => string;

/** A payment counts as failed if the payer does not retry within this time. */
const retryWindowMs = 500;

/**
 * Starts recording channels, balances, payments, routes and blocks on the timeline. `names` maps
 * public keys to names; the caller may add peers to it later.
 */
export async function watchLedger(
  ledger: Ledger,
  cluster: Recorder,
  peers: readonly CallableNode[],
  names = new Map<string, string>(),
): Promise<void> {
  for (const peer of peers) {
    const info = await callNode(peer, (client, settings) =>
      client.unary(lightning.methods.GetInfo, {}, settings),
    );
    names.set(info.identity_pubkey, peer.name);
  }
  // The nodes of the cluster share one identity. A route may also name a key that is not on the network.
  const resolveName = (identity: string) =>
    names.get(identity) ?? (ledger.nodeOf(identity) ? clusterName : identity.slice(0, 8));
  ledger.onEvent = recordLedgerChanges(cluster, resolveName);
  ledger.payments.onChange = recordPayments(cluster, resolveName);
  ledger.onClosing = (channel) => {
    if (channel.closing === undefined) return;
    const { by, isForced } = channel.closing;
    cluster.timeline.append({ kind: "channelClosed", by: resolveName(by), isForced });
    ledger.onEvent({ kind: "channel", change: "CHANNEL_UPDATE", channel });
  };
  // A restored ledger already has channels.
  for (const channel of ledger.channels) {
    if (channel.status !== "closed")
      ledger.onEvent({ kind: "channel", change: "CHANNEL_UPDATE", channel });
  }
}

/** Coalesces the ledger's fine-grained changes into one timeline event per microtask. */
export function recordLedgerChanges(
  { timeline }: Recorder,
  resolveName: NameResolver,
): (event: LedgerEvent) => void {
  const recordedBalances = new WeakMap<Channel, ChannelBalances>();
  const changedChannels = new Set<Channel>();
  const nothingMined = { blocks: 0, height: 0, transactions: 0 };
  let minedTotals = nothingMined;
  const flush = () => {
    if (minedTotals.blocks > 0) timeline.append({ kind: "blocksMined", ...minedTotals });
    minedTotals = nothingMined;
    for (const channel of changedChannels) {
      const [before, after] = [recordedBalances.get(channel), getBalances(channel, resolveName)];
      if (JSON.stringify(before) === JSON.stringify(after)) continue;
      recordedBalances.set(channel, after);
      const hasOpened = after.status === "open" && before?.status !== "open";
      timeline.append({ kind: hasOpened ? "channelOpened" : "channelChanged", ...after });
    }
    changedChannels.clear();
  };
  return (event) => {
    if (event.kind !== "channel" && event.kind !== "block") return;
    if (changedChannels.size === 0 && minedTotals.blocks === 0) queueMicrotask(flush);
    if (event.kind === "channel") changedChannels.add(event.channel);
    else {
      const { height, transactions } = event.block;
      minedTotals = {
        blocks: minedTotals.blocks + 1,
        height,
        transactions: minedTotals.transactions + transactions.length - 1,
      };
    }
  };
}

const toSatoshis = (msat: bigint) => Number(msat / 1000n);

function getBalances(channel: Channel, resolveName: NameResolver): ChannelBalances {
  const { point, funder, fundee, capacity } = channel.terms;
  const { localMsat, remoteMsat, unsettledMsat } = channel.viewOf(funder);
  return {
    channelPoint: `${point.txid}:${point.index}`,
    status: channel.status,
    from: resolveName(funder),
    to: resolveName(fundee),
    capacity: Number(capacity),
    fromBalance: toSatoshis(localMsat),
    toBalance: toSatoshis(remoteMsat),
    inFlight: toSatoshis(unsettledMsat),
  };
}

/**
 * Returns a callback that groups the ledger's payment attempts into payments and records each
 * payment on the timeline.
 */
function recordPayments(
  { timeline, clock }: Recorder,
  resolveName: NameResolver,
): (change: AttemptChange) => void {
  /**
   * The in-flight payments. This includes payments made by scenario steps, which append their own
   * `paymentSent` and `paymentEnded` events.
   */
  const inFlightPayments = new Set<string>();
  const trackedPayments = new Map<string, { attempts: number; failureTimer?: Timer }>();
  timeline.onEvent((event) => {
    if (event.kind === "paymentSent") inFlightPayments.add(event.payment);
    if (event.kind === "paymentEnded") inFlightPayments.delete(event.payment);
  });
  const endPayment = (payment: string, isSettled: boolean) => {
    trackedPayments.delete(payment);
    timeline.append({ kind: "paymentEnded", payment, isSettled });
  };
  const recordAttempt = (
    payment: string,
    { from, whole, route: { hops, totalMsat } }: AttemptChange,
  ) => {
    const lastHop = hops.at(-1);
    if (lastHop === undefined) return;
    if (!inFlightPayments.has(payment)) {
      trackedPayments.set(payment, { attempts: 0 });
      const satoshis = toSatoshis(whole?.amountMsat ?? lastHop.forwardMsat);
      timeline.append({
        kind: "paymentSent",
        payment,
        from: resolveName(from),
        to: resolveName(lastHop.to),
        satoshis,
      });
    }
    const route = [from, ...hops.map(({ to }) => to)].map(resolveName);
    const amounts = {
      satoshis: toSatoshis(lastHop.forwardMsat),
      feeMsat: Number(totalMsat - lastHop.forwardMsat),
    };
    timeline.append({ kind: "paymentRouted", payment, route, ...amounts });
  };
  return (change) => {
    const { status } = change;
    const { hash } = change.whole ?? change;
    if (status === "sent") recordAttempt(hash, change);
    const payment = trackedPayments.get(hash);
    if (payment === undefined) return;
    payment.failureTimer?.cancel();
    payment.attempts += status === "sent" ? 1 : -1;
    if (payment.attempts > 0) return;
    if (status === "settled") endPayment(hash, true);
    else payment.failureTimer = clock.setTimer(retryWindowMs, () => endPayment(hash, false));
  };
}
