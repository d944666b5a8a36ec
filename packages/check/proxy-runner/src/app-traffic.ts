import type { Protocol, TrafficKind } from "@leaderlab/check-model";
import { type Clock, formatSeconds, poll, withTimeout } from "@leaderlab/clock";
import { awaitResponse, mebibyte } from "./app-client.ts";
import { listedInvoiceBytes, type SeenCalls, toLostMemo } from "./call-hooks.ts";
import { type LndCall, lndCalls } from "./lnd-calls.ts";
import type { ProxyEndpoint } from "./proxy-endpoints.ts";
import { requestTimeoutMs } from "./requests.ts";

/** The result of one call or stream. */
export interface TrafficResult {
  readonly kind: TrafficKind;
  readonly protocol: Protocol;
  /** What was sent, such as `AddInvoice`. */
  readonly name: string;
  /** The error that the client saw, or undefined if the call succeeded. */
  readonly problem: string | undefined;
  /** Whether the call timed out. That may be the fault of a busy machine, and not of the proxy. */
  readonly isTimeout: boolean;
}

/** One of a proxy's endpoints, and the clock for the calls' timeouts. */
export interface TrafficTarget {
  readonly protocol: Protocol;
  readonly endpoint: ProxyEndpoint;
  readonly clock: Clock;
  readonly signal: AbortSignal | undefined;
}

type Send = <Response>(call: LndCall) => Promise<Partial<Response>>;

interface AppCall extends Pick<TrafficResult, "kind" | "name"> {
  /** Default: both protocols. */
  readonly only?: Protocol;
  /** Rejects if the call did not get through. */
  run(send: Send): Promise<unknown>;
}

/** More than gRPC's default limit of 4 MiB, and than the 10 MB of many gateways. */
const largeResponseMiB = 12;
/** A PSBT or a backup of many channels. Less than nginx's default limit of 1 MiB. */
const largeRequestKiB = 256;
/** nginx applies that limit to all the messages of a stream together. */
const twoWayMiB = 2;

let callCount = 0;

const appCalls: readonly AppCall[] = [
  { kind: "writes", name: "AddInvoice", run: (send) => send(lndCalls.addInvoice("a write")) },
  {
    kind: "deletes",
    name: "DELETE /v1/payments",
    only: "rest",
    run: (send) => send(lndCalls.deleteFailedPayments),
  },
  {
    kind: "subservers",
    name: "routerrpc's GetMissionControlConfig",
    run: (send) => send(lndCalls.getMissionControlConfig),
  },
  { kind: "subservers", name: "walletrpc's ListLeases", run: (send) => send(lndCalls.listLeases) },
  {
    kind: "subservers",
    name: "invoicesrpc's AddHoldInvoice",
    run: (send) => send(lndCalls.addHoldInvoice(Buffer.alloc(32, `${++callCount}.`))),
  },
  {
    kind: "error-messages",
    name: "LookupInvoice of an unknown hash",
    run: (send) =>
      expectError(send(lndCalls.lookupUnknownInvoice), /unable to locate invoice|no existing inv/),
  },
  {
    kind: "large-requests",
    name: `SignMessage of ${largeRequestKiB} KiB`,
    run: (send) => send(lndCalls.signMessage(largeRequestKiB * 1024)),
  },
  {
    kind: "two-way-streams",
    name: `a two-way stream on which the client sends ${twoWayMiB} MiB`,
    only: "grpc",
    run(send) {
      const filler = { feedback: { replacement_serialized: Buffer.alloc(mebibyte / 32) } };
      const fillers = Array.from({ length: 32 * twoWayMiB }, () => filler);
      const call = lndCalls.registerMiddleware(`call-${++callCount}`, fillers);
      // lnd answers EOF once it has read every message.
      return expectError(send({ ...call, halfCloses: true }), /^EOF$/);
    },
  },
  {
    kind: "large-responses",
    name: `ListInvoices of ${largeResponseMiB} MiB`,
    async run(send) {
      const count = (largeResponseMiB * mebibyte) / listedInvoiceBytes;
      const { invoices = [] } = await send<{ invoices: unknown[] }>(lndCalls.listInvoices(count));
      if (invoices.length !== count)
        throw new Error(`it asked for ${count} invoices, and got ${invoices.length}`);
    },
  },
];

async function expectError(call: Promise<unknown>, pattern: RegExp): Promise<void> {
  try {
    await call;
  } catch (error) {
    if (pattern.test((error as Error).message)) return;
    throw error;
  }
  throw new Error("it ended without lnd's error");
}

/** Runs calls within a timeout, and returns what went wrong. Rejects only if the target's signal aborts. */
async function attempt(
  { protocol, endpoint, clock, signal: parent }: TrafficTarget,
  run: AppCall["run"],
): Promise<Pick<TrafficResult, "problem" | "isTimeout">> {
  const work = async (signal: AbortSignal) => {
    const options = { signal, maxBytes: 2 * largeResponseMiB * mebibyte, acceptsGzip: true };
    try {
      await run((call) => awaitResponse(protocol, endpoint, call, options));
      return { problem: undefined, isTimeout: false };
    } catch (error) {
      parent?.throwIfAborted();
      const timeout = `no response within ${formatSeconds(requestTimeoutMs)}`;
      const problem = signal.aborted ? timeout : (error as Error).message;
      return { problem, isTimeout: signal.aborted };
    }
  };
  return withTimeout(clock, requestTimeoutMs, work, { signal: parent });
}

/** Makes an app's call, which fails unless a node has received it. */
async function runOnNode({ run }: AppCall, send: Send, { arrivals }: SeenCalls): Promise<void> {
  const countsBefore = new Map(arrivals);
  let method = "";
  await run((call) => {
    method = call.method.name;
    return send(call);
  });
  if (arrivals.get(method) === countsBefore.get(method))
    throw new Error("it got a response, but never reached a node");
}

/** Makes each kind of call that an app makes. They run in turn, so that they do not stall the nodes. */
export async function makeAppCalls(
  target: TrafficTarget,
  seen: SeenCalls,
): Promise<readonly TrafficResult[]> {
  const { protocol } = target;
  const results: TrafficResult[] = [];
  for (const call of appCalls.filter(({ only = protocol }) => only === protocol)) {
    const result = await attempt(target, (send) => runOnNode(call, send, seen));
    results.push({ kind: call.kind, name: call.name, protocol, ...result });
  }
  return results;
}

/** Adds the invoices that the subscriptions are waiting for. `leader` bypasses the proxy. */
export async function addInvoices(leader: TrafficTarget): Promise<void> {
  for (const memo of ["first", "second"])
    await attempt(leader, (send) => send(lndCalls.addInvoice(memo)));
}

/** How long a proxy may refuse writes after a connection to the leader has broken. */
const lostWriteTimeoutMs = 5000;

/**
 * Adds an invoice, whose connection breaks before the node can respond. Resolves with how often the
 * nodes executed that call, which is 0 if the proxy never passed it on.
 */
export async function loseWrite(target: TrafficTarget, seen: SeenCalls): Promise<number> {
  const { clock, signal } = target;
  const write = async () => {
    const memo = toLostMemo(String(++callCount));
    await attempt(target, (send) => send(lndCalls.addInvoice(memo)));
    return seen.lostWrites.get(memo);
  };
  const options = { timeoutMs: lostWriteTimeoutMs, intervalMs: 250, signal };
  return (await poll(clock, write, options)) ?? 0;
}
