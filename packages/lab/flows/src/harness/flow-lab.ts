import { once } from "node:events";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { findRealFolder, type Lab, type LabOptions, startLab } from "@leaderlab/lab-core";
import { setupCallKey } from "@leaderlab/lnd-node";
import { Watchdog } from "./watchdog.ts";

/** How many invoices or payments lnd lists by default. */
export const pageSize = 100;
/** What alice charges. It has a fraction of a satoshi, to expose rounding. */
export const defaultRoutingFeeSats = 5.5;
/** What the buyer gets in a trade. */
export const tradeSats = 10_000;
const peers = ["alice", "bob"];
const lookups = [
  "DecodePayReq",
  "LookupInvoice",
  "LookupInvoiceV2",
  "ListInvoices",
  "ListPayments",
  "TrackPaymentV2",
  "CancelInvoice",
];
const lookupMs = 10;

/** The lab of the flows, and the watchdog that cleans up after it if this process dies. */
export interface FlowLab {
  readonly lab: Lab;
  readonly watchdog: Watchdog;
  stop(): Promise<void>;
}

/**
 * Starts the lab of the flows. Payments to bob go through alice, who charges 5.5 sat. The node has
 * more invoices and payments than lnd lists at once, as any node in use has.
 */
export async function startFlowLab(options: LabOptions): Promise<FlowLab> {
  const lab = await startLab({
    nodes: findRealFolder(options) === undefined ? 2 : 1,
    peers,
    channels: ["lnd:alice=16000000,15000000", "alice:bob=16000000"],
    ...options,
    lndFlags: [
      ...(options.lndFlags ?? []),
      `--bitcoin.basefee=${1000 * defaultRoutingFeeSats}`,
      "--bitcoin.feerate=0",
    ],
    replaysByCreation: true,
  });
  const watchdog = new Watchdog(lab.runFolder);
  const stop = () => lab.stop().finally(() => watchdog.dismiss());
  try {
    await addHistory(lab);
  } catch (error) {
    await stop();
    throw error;
  }
  return { lab, watchdog, stop };
}

async function addHistory({ counterparty }: Lab): Promise<void> {
  const create = async (payee: string) =>
    (await counterparty.createInvoice({ satoshis: 1, payee })).invoice;
  for (let count = 0; count <= pageSize; count++) {
    await create("lnd");
    await counterparty.pay(await create("alice"), { from: "lnd" });
  }
}

/** Calls a node's REST API, for what the counterparty cannot do. It does not count as a call of the app. */
export async function callNode<Reply>(
  lab: Lab,
  name: "lnd" | "alice" | "bob",
  path: string,
  body?: object,
): Promise<Reply> {
  const { restUrl, cert, macaroon } = lab.node(name);
  const headers = { "Grpc-Metadata-macaroon": macaroon, [`Grpc-Metadata-${setupCallKey}`]: "true" };
  const call = request(restUrl + path, { ca: cert, headers, method: body ? "POST" : "GET" });
  // `once` and `text` report the errors that matter.
  call.on("error", () => {});
  const [response] = await once(call.end(JSON.stringify(body)), "response");
  const reply = JSON.parse(await text(response));
  if (response.statusCode === 200) return reply;
  const error = new Error(`${name} refused a step of the flow: ${reply.message}`);
  throw Object.assign(error, { grpcCode: reply.code });
}

/** Lets the leader's lookups take a moment, as they do on a real node. Returns a function that ends this. */
export async function slowLookups(lab: Lab): Promise<() => void> {
  const leader = await lab.waitForLeader();
  leader.override({ callDelayMs: Object.fromEntries(lookups.map((name) => [name, lookupMs])) });
  return () => leader.override({ callDelayMs: {} });
}

/** Returns the latest calls of the app. */
export async function listAppCalls(lab: Lab, filter?: { method?: string; limit?: number }) {
  const calls = await lab.counterparty.calls(filter);
  return calls.filter(({ node }) => !peers.includes(node));
}

/**
 * Says what to set if the app can pay only with calls that lnd has removed. Returns undefined if it has
 * made no such call, or has fallen back on a current one.
 */
export async function describeRemovedCalls(lab: Lab): Promise<string | undefined> {
  const { calls } = lab.counterparty;
  if (!(await calls({ failed: true })).some(({ notice }) => notice?.kind === "removed")) return;
  for (const method of ["SendPaymentV2", "SendToRouteV2"]) {
    if ((await listAppCalls(lab, { method })).length > 0) return;
  }
  // The lab's own hints name the newest version that has each method.
  const hints = lab.status().hints.map((hint) => `\n  ${hint}`);
  return `Your app pays with a call that lnd has removed. Set lndVersion in settings.lab.${hints.join("")}`;
}
