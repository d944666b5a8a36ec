import type { Protocol, TrafficKind } from "@leaderlab/check-model";
import type { Clock } from "@leaderlab/clock";
import { callLnd, type Transport, UpgradeError } from "./app-client.ts";
import { type LndCall, lndCalls } from "./lnd-calls.ts";
import type { ProxyEndpoints } from "./proxy-endpoints.ts";

interface StreamPlan {
  /** The method and protocol, such as `SubscribeState over gRPC`. */
  readonly name: string;
  readonly transport: Transport;
  /** Undefined for SubscribeState over gRPC and REST, which every proxy must carry. */
  readonly kind?: TrafficKind;
  readonly createCall: (id: string) => LndCall;
  /** For SubscribeState, the name of the SubscribeInvoices call that replaces it if the proxy refuses it. */
  readonly substitute?: string;
}

/** A streaming call that is being monitored. */
export interface OpenStream extends Pick<StreamPlan, "name" | "kind"> {
  /** A number that is unique among this process's streams. */
  readonly id: string;
  readonly protocol: Protocol;
  readonly messageCount: number;
  /** When its first message arrived, if that showed that it had reached a serving node. */
  readonly servedMs?: number | undefined;
  readonly endedMs: number | undefined;
  readonly closeReason: string;
  /** Whether it is a WebSocket whose upgrade was refused. */
  readonly isUpgradeRefused?: boolean;
  /** The name of the SubscribeState call that the proxy refused, and that this stream replaces. */
  readonly replaces?: string | undefined;
  close(): void;
}

const state = () => lndCalls.subscribeState;
const invoices = lndCalls.subscribeInvoices;
const twoWay = (id: string) => lndCalls.registerMiddleware(`stream-${id}`);

/** The streams that clients hold during a failover. They show whether the proxy closes streams. */
export const stateStreams: readonly StreamPlan[] = [
  {
    name: "SubscribeState over gRPC",
    transport: "grpc",
    createCall: state,
    substitute: "SubscribeInvoices over gRPC",
  },
  {
    name: "GET /v1/state/subscribe",
    transport: "rest",
    createCall: state,
    substitute: "GET /v1/invoices/subscribe",
  },
  {
    name: "WebSocket /v1/state/subscribe",
    transport: "webSocket",
    kind: "web-sockets",
    createCall: state,
    substitute: "WebSocket /v1/invoices/subscribe",
  },
];

/** Every kind of stream that lnd serves. */
export const allStreams: readonly StreamPlan[] = [
  ...stateStreams,
  {
    name: "SubscribeInvoices over gRPC",
    transport: "grpc",
    kind: "subscriptions",
    createCall: invoices,
  },
  {
    name: "GET /v1/invoices/subscribe",
    transport: "rest",
    kind: "subscriptions",
    createCall: invoices,
  },
  {
    name: "a browser's WebSocket /v1/invoices/subscribe",
    transport: "browserWebSocket",
    kind: "web-sockets",
    createCall: invoices,
  },
  {
    name: "a two-way stream over gRPC",
    transport: "grpc",
    kind: "two-way-streams",
    createCall: twoWay,
  },
  {
    name: "a two-way stream over a WebSocket",
    transport: "webSocket",
    kind: "web-sockets",
    createCall: twoWay,
  },
];

/** Some timeouts on a request stop once its response begins, so they cut only ChannelAcceptor here. */
export const idleStreams: readonly StreamPlan[] = [
  ...allStreams,
  {
    name: "ChannelAcceptor",
    transport: "grpc",
    kind: "two-way-streams",
    createCall: () => lndCalls.channelAcceptor,
  },
];

let streamCount = 0;

/** Matches the errors of a proxy that has no node to forward to, as opposed to one that closes a route. */
const outage = /\b50[234]\b|unavailable/i;

/**
 * Opens the streams whose protocol the proxy serves. The State service needs no macaroon, so some proxies
 * close it. `addInvoices` then gives SubscribeInvoices something to deliver in its place.
 */
export function openStreams(
  plans: readonly StreamPlan[],
  endpoints: ProxyEndpoints,
  clock: Clock,
  addInvoices?: () => Promise<void>,
): readonly OpenStream[] {
  return plans.flatMap(({ transport, createCall, substitute, ...plan }) => {
    const protocol: Protocol = transport === "grpc" ? "grpc" : "rest";
    const endpoint = endpoints[protocol];
    if (endpoint === undefined) return [];
    const closeController = new AbortController();
    const { signal } = closeController;
    const id = String(++streamCount);
    const stream = {
      ...plan,
      id,
      protocol,
      messageCount: 0,
      servedMs: undefined as number | undefined,
      endedMs: undefined as number | undefined,
      closeReason: "",
      replaces: undefined as string | undefined,
      close: () => closeController.abort(),
    };
    const read = async (call: LndCall) => {
      // Compression can hold messages back, but only for clients that ask for it.
      const options = { signal, acceptsGzip: plan.kind !== undefined };
      for await (const message of callLnd(transport, endpoint, call, options)) {
        const isServed = stream.replaces !== undefined || Object(message).state === "SERVER_ACTIVE";
        if (stream.messageCount === 0 && isServed) stream.servedMs = clock.now();
        stream.messageCount += 1;
      }
    };
    const readSubstitute = async (error: Error) => {
      const isRefused = stream.messageCount === 0 && !signal.aborted && !outage.test(error.message);
      if (!isRefused || substitute === undefined || addInvoices === undefined) throw error;
      Object.assign(stream, { name: substitute, replaces: plan.name });
      await addInvoices();
      return read(invoices(id));
    };
    void read(createCall(id))
      .catch(readSubstitute)
      .then(
        () => ({ closeReason: "ended" }),
        (error: Error) => ({
          closeReason: error.message,
          isUpgradeRefused: error instanceof UpgradeError,
        }),
      )
      .then((end) => {
        if (!signal.aborted) Object.assign(stream, { endedMs: clock.now(), ...end });
      });
    return stream;
  });
}
