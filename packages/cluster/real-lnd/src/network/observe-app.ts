/** Reads the calls that the relay forwards to the app's node. */
import type { Clock } from "@leaderlab/clock";
import {
  invoiceStates,
  isIndirectRead,
  type LightningNetwork,
  observeCall,
  readStateUpdates,
} from "@leaderlab/lnd-lightning";
import { isAppCall } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import type { Call, Interceptor } from "@leaderlab/rpc";
import { ignoreRpcError } from "./node-client.ts";
import type { NodeMirror } from "./node-mirror.ts";
import type { ObservedGraph } from "./observed-graph.ts";

export interface AppObserverDeps {
  readonly node: NodeMirror;
  readonly lightning: LightningNetwork;
  readonly graph: ObservedGraph;
  readonly clock: Clock;
  /** Calls `onSent` when the next bytes for this client have left its link. */
  trackReply(peer: string, onSent: () => void): void;
}

/** These methods imply the outcome of a payment, without reporting its record. */
const impliesOutcome = /^(Send(Payment|PaymentSync|ToRoute.*)|TrackPayment)$/;

/** Feeds the node's records, and the log of what the app was sent, from one call. */
export function observeApp(call: Call, deps: AppObserverDeps): readonly Interceptor[] {
  const { node, lightning } = deps;
  const { name, responseType } = call.method;
  const copyRecords: Interceptor = {
    response(message) {
      // The lab must never know less than the app, whichever stream is quicker.
      if (responseType === "lnrpc.Invoice") node.noteInvoice(message as lnd.Invoice);
      if (responseType === "lnrpc.Payment") node.records.notePayment(message as lnd.Payment);
      for (const update of isAppCall(call) ? readStateUpdates(name, message) : []) {
        const isFinal = invoiceStates[update.state as keyof typeof invoiceStates]?.isFinal;
        if (update.isUncollected || isFinal)
          lightning.collections.noteSeen(update.hash, isFinal ? "final" : "released");
      }
      return "pass";
    },
  };
  return [copyRecords, ...[observeDeliveries(call, deps) ?? []].flat()];
}

function observeDeliveries(call: Call, { node, graph, trackReply }: AppObserverDeps) {
  const getLog = () => node.records.deliveries;
  const { name } = call.method;
  const deposits = getLog()?.deposits;
  if (deposits) deposits.backendHeight = graph.chain.tip.height;
  const mayRevealDeposit = isIndirectRead(name) && Boolean(deposits?.addresses.size);
  if (!impliesOutcome.test(name) && !mayRevealDeposit)
    return observeCall(call, getLog, { node: node.name, trackReply });
  // The log takes the outcome from the records, so the reply counts once they have caught up.
  const signal = new AbortController().signal;
  const observer = observeCall({ ...call, signal }, getLog, { node: node.name });
  const later = (note: () => void) => void node.refresh().then(note);
  return (
    observer && {
      request: (message: unknown) => observer.request?.(message) ?? "pass",
      response(message: unknown) {
        later(() => observer.response?.(message));
        return "pass" as const;
      },
      end: (error: Parameters<NonNullable<Interceptor["end"]>>[0]) =>
        later(() => observer.end?.(error)),
    }
  );
}

/**
 * Makes a real node's next payment find no route, if `failNextPayment` has asked for that. It tells
 * lnd's mission control that each of the node's channels has just failed, and then resets it.
 */
export class RouteBlocker {
  readonly #deps: AppObserverDeps;
  /** Other payments wait for this, so that only one fails. */
  #restored: Promise<unknown> | undefined;

  constructor(deps: AppObserverDeps) {
    this.#deps = deps;
  }

  observe({ method }: Call): readonly Interceptor[] {
    if (!method.name.startsWith("SendPayment")) return [];
    const ended = Promise.withResolvers<void>();
    return [
      {
        request: async () => {
          while (this.#restored) await this.#restored;
          if (this.#deps.lightning.failures.take()) await this.#block(ended.promise);
          return "pass" as const;
        },
        response(message) {
          if (!/^(INITIATED|IN_FLIGHT)$/.test(Object(message).status)) ended.resolve();
          return "pass";
        },
        end: () => ended.resolve(),
      },
    ];
  }

  async #block(ended: Promise<void>): Promise<void> {
    const { node, graph, clock } = this.#deps;
    const { ResetMissionControl, XImportMissionControl } = lnd.router.methods;
    const history = { fail_time: Math.floor(clock.unixNow() / 1000), fail_amt_msat: 1 };
    const pairs = graph.channelsOf(node.pubkey).map((channel) => ({
      node_from: Buffer.from(node.pubkey, "hex"),
      node_to: Buffer.from(channel.peerOf(node.pubkey), "hex"),
      history,
    }));
    const blocked = node.client
      .call(XImportMissionControl, { pairs, force: true })
      .catch(ignoreRpcError);
    this.#restored = Promise.all([blocked, ended])
      .then(() => node.client.call(ResetMissionControl, {}).catch(ignoreRpcError))
      .finally(() => {
        this.#restored = undefined;
      });
    await blocked;
  }
}
