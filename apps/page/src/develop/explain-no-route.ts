import { formatSatoshis } from "@leaderlab/cluster-core/state";
import type { NetworkPayment, NetworkStatus } from "@leaderlab/lnd-sim";

/** What stands in a payment's way, and what would remove it. */
export interface Obstacle {
  readonly text: string;
  readonly remedy?: { readonly kind: "openChannel" | "start"; readonly node: string };
}

/**
 * Says why a payment would find no route in the network as it is now. Returns undefined if nothing
 * is in its way, as after a failure that the user asked for.
 */
export function explainNoRoute(
  { from, to, satoshis }: Pick<NetworkPayment, "from" | "to" | "satoshis">,
  { nodes, channels }: Pick<NetworkStatus, "nodes" | "channels">,
): Obstacle | undefined {
  const [payer, payee] = [from, to].map((name) => nodes.find((node) => node.name === name));
  if (payee === undefined) return { text: "The payee is not in this lab." };
  const { name } = payee;
  if (!payee.isOnline) {
    const text = `${name} is offline.`;
    return payee.isPeer ? { text, remedy: { kind: "start", node: name } } : { text };
  }
  // A lab without a chain needs no channels, and an offline payer's channels say nothing.
  if (payer?.onChain == null || payer === payee) return undefined;
  if (findReachable(from, satoshis, channels).has(name)) {
    if (payer.canSend >= satoshis && payee.canReceive >= satoshis) return undefined;
  }
  const own = channels.filter((each) => each.from === name || each.to === name);
  if (own.some(({ status }) => status === "pending")) {
    return { text: `A channel to ${name} is still opening.` };
  }
  const remedy = { kind: "openChannel", node: name } as const;
  if (!own.some(({ status }) => status === "open")) {
    return { text: `${name} has no channel.`, remedy };
  }
  if (payer.canSend < satoshis) {
    return { text: `${from} can send only ${formatSatoshis(payer.canSend)} sat.`, remedy };
  }
  if (payee.canReceive < satoshis) {
    return { text: `${name} can receive only ${formatSatoshis(payee.canReceive)} sat.`, remedy };
  }
  return { text: `No path to ${name} can carry it.`, remedy };
}

/** Returns the nodes to which active channels can carry an amount, leaving fees and reserves aside. */
function findReachable(start: string, satoshis: number, channels: NetworkStatus["channels"]) {
  const reached = new Set([start]);
  for (const name of reached) {
    for (const { from, to, fromBalance, toBalance, isActive } of channels) {
      if (isActive && from === name && fromBalance >= satoshis) reached.add(to);
      if (isActive && to === name && toBalance >= satoshis) reached.add(from);
    }
  }
  return reached;
}
