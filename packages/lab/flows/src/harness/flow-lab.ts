import { once } from "node:events";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { type Lab, type LabOptions, startLab } from "@leaderlab/lab-core";

/** How many invoices or payments lnd lists by default. */
const pageSize = 100;
/** What alice charges. It has a fraction of a satoshi, to expose rounding. */
const routingFeeMsat = 5500;

/**
 * Starts the lab of the flows. Payments to bob go through alice, who charges 5.5 sat. The node has
 * more invoices and payments than lnd lists at once, as any node in use has.
 */
export async function startFlowLab(options: LabOptions): Promise<Lab> {
  const lab = await startLab({
    nodes: 2,
    peers: ["alice", "bob"],
    channels: ["lnd:alice=16000000,15000000", "alice:bob=16000000"],
    ...options,
    lndFlags: [
      ...(options.lndFlags ?? []),
      `--bitcoin.basefee=${routingFeeMsat}`,
      "--bitcoin.feerate=0",
    ],
    replaysByCreation: true,
  });
  try {
    await addHistory(lab);
  } catch (error) {
    await lab.stop();
    throw error;
  }
  return lab;
}

async function addHistory({ counterparty }: Lab): Promise<void> {
  const create = async (payee: string) =>
    (await counterparty.createInvoice({ satoshis: 1, payee })).invoice;
  for (let count = 0; count <= pageSize; count++) {
    await create("lnd");
    await counterparty.pay(await create("alice"), { from: "lnd" });
  }
}

/** Calls a peer's REST API, for what the counterparty cannot do. A stream must have one message. */
export async function callPeer<Reply>(
  lab: Lab,
  peer: "alice" | "bob",
  path: string,
  body?: object,
): Promise<Reply> {
  const { restUrl, cert, macaroon } = lab.node(peer);
  const headers = { "Grpc-Metadata-macaroon": macaroon };
  const call = request(restUrl + path, { ca: cert, headers, method: body ? "POST" : "GET" });
  const [response] = await once(call.end(JSON.stringify(body)), "response");
  const reply = JSON.parse(await text(response));
  if (response.statusCode === 200 && !reply.error) return reply.result ?? reply;
  throw new Error(`${peer} refused a step of the flow: ${(reply.error ?? reply).message}`);
}

/** Lets alice charge another routing fee while `act` runs. */
export async function withRoutingFee(lab: Lab, sats: number, act: () => Promise<unknown>) {
  const setFee = (base_fee_msat: number) =>
    callPeer(lab, "alice", "/v1/chanpolicy", { global: true, base_fee_msat, time_lock_delta: 80 });
  await setFee(1000 * sats);
  try {
    await act();
  } finally {
    await setFee(routingFeeMsat);
  }
}

/**
 * Says what to set if the app can pay only with calls that lnd has removed. Returns undefined if it has
 * made no such call, or has fallen back on a current one.
 */
export async function describeRemovedCalls(lab: Lab): Promise<string | undefined> {
  const { calls } = lab.counterparty;
  if (!(await calls({ failed: true })).some(({ notice }) => notice?.kind === "removed")) return;
  const isOwn = ({ node }: { node: string }) => node !== "alice" && node !== "bob";
  for (const method of ["SendPaymentV2", "SendToRouteV2"]) {
    if ((await calls({ method })).some(isOwn)) return;
  }
  // The lab's own hints name the newest version that has each method.
  const hints = lab.status().hints.map((hint) => `\n  ${hint}`);
  return `Your app pays with a call that lnd has removed. Set lndVersion in settings.lab.${hints.join("")}`;
}
