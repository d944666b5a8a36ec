import { nameLeaders } from "../view/headline.ts";
import { describeInstance, isServing, type NodeConnection } from "./connection.ts";
import { lacksBitcoind, type NetworkView, type NodeView } from "./network-view.ts";

/** What the headline needs to know about the lab. */
export interface ServiceContext {
  readonly view: NetworkView;
  readonly appConnection: NodeConnection | undefined;
  readonly snapshot: { readonly safeguards?: { readonly fence: boolean } };
  /** The calls that the lab's nodes have received, oldest first. */
  readonly calls: readonly { readonly node: string }[];
}

/** Returns the instances that the app's address leads to: one, or with a proxy whichever leads. */
function listReached({ view: { nodes }, appConnection }: ServiceContext) {
  const instances = nodes[0]?.instances ?? [];
  return instances.filter(
    ({ name }) => appConnection?.kind === "proxy" || name === appConnection?.name,
  );
}

/**
 * Returns the latest call to the app's address, while that serves. The log does not say who made the
 * call, or whether they are still there.
 */
export function findAppCall<Call extends { readonly node: string }>(
  lab: ServiceContext & { readonly calls: readonly Call[] },
): Call | undefined {
  const reached = listReached(lab);
  const isUnknown = lab.view.nodes[0]?.status === "unknown";
  if (isUnknown || lab.appConnection?.isCutOff || !reached.some(isServing)) return undefined;
  const calls: readonly Call[] = lab.calls;
  return calls.findLast(({ node }) => reached.some(({ name }) => name === node));
}

/** Returns the Develop view's headline. */
export function describeService(lab: ServiceContext): string {
  const [own] = lab.view.nodes;
  const serving = own?.instances.filter(isServing) ?? [];
  if (serving.length > 1) return nameLeaders(serving, lab.snapshot.safeguards?.fence === true);
  const [leader] = serving;
  if (own === undefined || leader === undefined || own.status === "offline")
    return describeStandstill(own);
  const { name } = leader;
  const [first, ...others] = listReached(lab);
  if (own.status === "no database") return `${name} gets no answer from Postgres.`;
  if (first !== undefined && others.length === 0 && first !== leader)
    return `Your app points at ${first.name} (${describeInstance(first)}), but ${name} leads.`;
  if (lab.appConnection?.isCutOff) return `A partition keeps your app from ${name}.`;
  if (own.status === "no etcd") return `${name} is cut off from etcd.`;
  if (own.status === "no key") return `${name} is acting as leader without a key.`;
  if (own.status === "stopping") return `${name} is shutting down.`;
  if (own.status === "failing") return `Invoices are failing on ${name}.`;
  if (lacksBitcoind(own)) return "bitcoind is stopped.";
  return findAppCall(lab) ? "Your node has received calls." : "Waiting for your app to connect.";
}

function describeStandstill(own: NodeView | undefined): string {
  if (own?.instances.length && own.instances.every(({ lacksPostgres }) => lacksPostgres))
    return "Postgres is not answering, and no node is serving.";
  if (own && lacksBitcoind(own)) return "bitcoind is stopped.";
  if (own?.status === "locked") return "Your node waits to be unlocked.";
  return own?.status === "frozen" ? "Your node is frozen." : "No node is serving your app.";
}
