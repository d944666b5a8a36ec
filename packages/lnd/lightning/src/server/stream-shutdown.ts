import { nextTurn } from "@leaderlab/clock";
import { LndError } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import type { Call, Endpoint } from "@leaderlab/rpc";

const ok = null;
const routerStopping = "routerrpc server shutting down";
const notifierStopping = "chain notifier shutting down";

/** Status OK, an error, or a function that chooses between them by the last message sent. */
type Ending = string | typeof ok | ((last: unknown) => string | typeof ok);

/** lnd closes a payment's subscription with its outcome, so the handler has returned by the shutdown. */
const paymentEnding: Ending = (last) => {
  // The deprecated methods call the field `state`, and append the reason to FAILED.
  const { status, state } = Object(last) as { status?: string; state?: string };
  return /^(SUCCEEDED|FAILED)/.test(status ?? state ?? "") ? ok : routerStopping;
};

/**
 * How lnd ends each stream at a graceful shutdown: with status OK, or with an error. The
 * other streams stay open until their connection closes. See test/conformance/stream-ends.
 */
const endings: Readonly<Record<string, Ending>> = {
  SubscribeInvoices: ok,
  SubscribeSingleInvoice: ok,
  SubscribeTransactions: ok,
  SubscribeChannelEvents: ok,
  SubscribePeerEvents: ok,
  SubscribeChannelGraph: ok,
  SubscribeChannelBackups: ok,
  OpenChannel: ok,
  CloseChannel: ok,
  SendPayment: paymentEnding,
  SendPaymentV2: paymentEnding,
  TrackPayment: paymentEnding,
  TrackPaymentV2: paymentEnding,
  TrackPayments: routerStopping,
  HtlcModifier: "server shutting down",
  SubscribeHtlcEvents: "htlc event subscription terminated",
  RegisterBlockEpochNtfn: notifierStopping,
  RegisterConfirmationsNtfn: notifierStopping,
  RegisterSpendNtfn: notifierStopping,
};

function findEnding({ path, name }: MethodDefinition): Ending | undefined {
  // The Lightning service of older versions has a SendPayment too, which was not recorded.
  return path === "/lnrpc.Lightning/SendPayment" ? undefined : endings[name];
}

/** Whether a graceful shutdown ends an unfinished stream of this method with this error, or with OK. */
export function isShutdownStatus(method: MethodDefinition, error: Error | undefined): boolean {
  const ending = findEnding(method);
  return (typeof ending === "function" ? ending(undefined) : ending) === (error?.message ?? ok);
}

type StreamHandler = (request: unknown, call: Call) => AsyncIterable<unknown>;

/** Ends a node's streams when it shuts down gracefully. Mirrors: lnd rpcServer.Stop. */
export class StreamShutdown {
  readonly #open = new Set<AbortController>();
  #hasStopped = false;

  /** Returns an endpoint whose stream ends at `stop`, or the same one if lnd leaves it open. */
  wrap(endpoint: Endpoint): Endpoint {
    const { method, handler } = endpoint;
    const ending = findEnding(method);
    if (ending === undefined || !handler) return endpoint;
    const serve: StreamHandler = (request, call) =>
      this.#serve((inner) => (handler as StreamHandler)(request, inner), call, ending);
    return { ...endpoint, handler: serve as Endpoint["handler"] };
  }

  /** Ends the open streams and all later ones. */
  stop(): Promise<void> {
    this.#hasStopped = true;
    return this.endOpenStreams();
  }

  /** Ends the open streams, and resolves when their last frames have been written. */
  async endOpenStreams(): Promise<void> {
    if (this.#open.size === 0) return;
    for (const controller of this.#open) controller.abort();
    // The handlers finish in the first turn, and their transports flush in the second.
    await nextTurn();
    await nextTurn();
  }

  async *#serve(run: (call: Call) => AsyncIterable<unknown>, call: Call, ending: Ending) {
    const controller = new AbortController();
    const { method, transport, peer } = call;
    const metadata = (key: string) => call.metadata(key);
    call.signal.addEventListener("abort", () => controller.abort(call.signal.reason));
    if (call.signal.aborted || this.#hasStopped) controller.abort(call.signal.reason);
    this.#open.add(controller);
    let last: unknown;
    try {
      for await (last of run({ method, transport, peer, metadata, signal: controller.signal }))
        yield last;
    } finally {
      this.#open.delete(controller);
    }
    if (!controller.signal.aborted || call.signal.aborted) return;
    const error = typeof ending === "function" ? ending(last) : ending;
    if (error !== ok) throw new LndError("refusedValue", error);
  }
}
