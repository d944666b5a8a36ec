/** Plans the Develop view's two one-click payments from the lab's current state. */

import type { NetworkInvoice, NetworkStatus } from "@leaderlab/lnd-sim";
import { program } from "@leaderlab/text";
import { isServing } from "./connection.ts";
import { explainNoRoute } from "./explain-no-route.ts";
import { listNeighbours } from "./network-selection.ts";
import type { NetworkView, NodeView } from "./network-view.ts";

/** The amount of a new invoice, and what is paid for an invoice that has no amount. */
const testSatoshis = 10_000;
/** The memo of a new invoice for a peer to pay. */
const testMemo = "Test invoice";

/** A payment that one click makes. */
export interface PaymentPlan {
  /** The payer. If undefined, the lab chooses a peer. */
  readonly from: string | undefined;
  /** The payee. If undefined, the lab has no peers, and adds one for this payment. */
  readonly to: string | undefined;
  readonly satoshis: number;
  /** Whether the invoice has no amount, so that the payer has to offer `satoshis`. */
  readonly needsAmount: boolean;
  readonly memo: string;
  /** The open invoice to pay. Undefined if the payee has to create one first. */
  readonly invoice: string | undefined;
  /** Why the payment cannot be tried, and what to do about it. */
  readonly problem: string | undefined;
}

/** What the plans need to know about the lab. */
export interface PaymentContext {
  readonly view: NetworkView;
  readonly network: Pick<NetworkStatus, "nodes" | "channels" | "invoices" | "allowsDirectPayments">;
  /** The name of the app's node. */
  readonly appNode: string;
}

/**
 * Plans for a peer to pay the newest open invoice of the app's node, or else a new one. It passes
 * over the invoices in `failed`, so that one that cannot be paid does not block the others. A test
 * invoice is tried again, because a new one would fail in the same way.
 */
export function planIncomingPayment(
  { view, network, appNode }: PaymentContext,
  failed: readonly string[] = [],
): PaymentPlan {
  const candidates = network.invoices.filter(
    ({ invoice, memo, satoshis }) =>
      !failed.includes(invoice) || (memo === testMemo && satoshis === testSatoshis),
  );
  const open = findOpenInvoice(candidates, appNode);
  const lacksPayer = network.nodes.length < 2 && !network.allowsDirectPayments;
  const noPayer = "This lab has no peer to pay it. Click “Add a node”, and try again.";
  return {
    from: undefined,
    to: appNode,
    satoshis: open?.satoshis ?? testSatoshis,
    needsAmount: open?.satoshis === null,
    memo: open?.memo ?? testMemo,
    invoice: open?.invoice,
    problem: explainNotReady(view.nodes[0]) ?? (lacksPayer ? noPayer : undefined),
  };
}

/** Plans for the app's node to pay another node, preferring one that it can reach. */
export function planOutgoingPayment({ view, network, appNode }: PaymentContext): PaymentPlan {
  const [from, satoshis, memo] = [appNode, testSatoshis, "Test payment"];
  const neighbours = listNeighbours(view, from);
  // Starting a stopped neighbour is a smaller step than opening a channel to a running stranger.
  const rank = ({ name, status }: NodeView) =>
    4 * Number(explainNoRoute({ from, to: name, satoshis }, network) === undefined) +
    2 * Number(neighbours.includes(name)) +
    Number(status === "ready");
  const [payee] = view.nodes
    .filter(({ name, status }) => name !== from && status !== "removed")
    .sort((a, b) => rank(b) - rank(a));
  // A failed attempt leaves its invoice open. Invoices for the user's app to pay are left alone.
  const leftovers = network.invoices.filter(
    (each) => each.memo === memo && each.satoshis === satoshis,
  );
  return {
    from,
    to: payee?.name,
    satoshis,
    needsAmount: false,
    memo,
    invoice: findOpenInvoice(leftovers, payee?.name)?.invoice,
    problem: explainNotReady(view.nodes[0]) ?? explainNotReady(payee),
  };
}

function findOpenInvoice(invoices: readonly NetworkInvoice[], payee: string | undefined) {
  return invoices
    .filter((each) => each.payee === payee && each.state === "open" && each.invoice !== "")
    .sort((a, b) => b.unixMs - a.unixMs)[0];
}

function explainNotReady(node: NodeView | undefined): string | undefined {
  // The lab knows best what a node can do without its bitcoind or its database.
  if (node === undefined || node.instances.some(isServing)) return undefined;
  const { name, status } = node;
  if (status === "stopped") return `${name} is stopped. Select it in the network, and click Start.`;
  if (status === "frozen") {
    const frozen = node.instances.find(({ state }) => state === "SERVER_ACTIVE")?.name;
    return `${name} is frozen. Unfreeze it in Live, or with “${program} resume ${frozen}”.`;
  }
  if (status === "locked")
    return `${name} is locked. Unlock it from your app, or with “${program} lncli --node ${name} unlock”.`;
  if (status === "no wallet") return `${name} has no wallet. Create one from your app.`;
  return `${name} is not serving. Try again when it is ready.`;
}
