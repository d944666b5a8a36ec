import { LndError } from "@leaderlab/lnd-node";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import type { Call, Endpoint, Handler, Handlers } from "@leaderlab/rpc";
import { mapConcurrently } from "../../streams/map-concurrently.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";
import {
  attemptResponse,
  paymentResponse,
  readPaymentHash,
  toPaymentStatus,
  toV2Request,
} from "./legacy-messages.ts";

const { SendPaymentV2, SendToRouteV2, TrackPaymentV2 } = lnd.router.methods;
/** How many payments one stream handles concurrently, as in lnd. */
const maxPaymentsPerStream = 2000;

/** Finds a method's handler. */
type FindHandler = <T extends MethodTypes>(method: MethodDefinition<T>) => Handler<T>;

/**
 * Adds handlers for the payment calls that lnd 0.21 removed. They delegate to their replacements.
 */
export function withLegacyPayments(
  endpoints: readonly Endpoint[],
  deps: HandlerDeps,
): readonly Endpoint[] {
  const find: FindHandler = ({ path }) =>
    endpoints.find(({ method }) => method.path === path)?.handler as never;
  const legacy = {
    [lnd.lightning.name]: lightningHandlers(find, deps),
    [lnd.router.name]: routerHandlers(find),
  } as Record<string, Record<string, Endpoint["handler"]>>;
  return endpoints.map((endpoint) => ({
    ...endpoint,
    handler: endpoint.handler ?? legacy[endpoint.service]?.[endpoint.method.name],
  }));
}

function lightningHandlers(
  find: FindHandler,
  { getServices, getNodeInfo, release }: HandlerDeps,
): LightningHandlers {
  /**
   * Runs a payment. An invalid request fails the call, whereas a failed payment is a normal
   * response.
   */
  const dispatch = async (payment_hash: Buffer, pay: () => Promise<lnd.SendResponseInput>) => {
    if (!getNodeInfo().isServing) throw new LndError("serverStarting");
    try {
      return { payment_hash, ...(await pay()) };
    } catch (error) {
      if (!(error instanceof LndError) || error.code !== "ALREADY_EXISTS") throw error;
      return { payment_hash, payment_error: error.message };
    }
  };
  const sendPayment = async (legacy: lnd.SendRequest, call: Call) => {
    const { hash, request } = toV2Request(legacy, getServices().network, release);
    return dispatch(hash, async () => {
      for await (const final of find(SendPaymentV2)(withDefaults(SendPaymentV2, request), call)) {
        return paymentResponse(final);
      }
      call.signal.throwIfAborted();
      throw new LndError("serverExiting");
    });
  };
  const sendToRoute = async (legacy: lnd.SendToRouteRequest, call: Call) => {
    const request = {
      ...withDefaults(SendToRouteV2, { payment_hash: readPaymentHash(legacy) }),
      route: legacy.route,
    };
    return dispatch(request.payment_hash, async () =>
      attemptResponse(await find(SendToRouteV2)(request, call)),
    );
  };
  return {
    SendPaymentSync: sendPayment,
    SendToRouteSync: sendToRoute,
    SendPayment: (requests, call) =>
      mapConcurrently(requests, maxPaymentsPerStream, (item) =>
        sendPayment(item, call).catch(asResponse),
      ),
    SendToRoute: (requests, call) =>
      mapConcurrently(requests, maxPaymentsPerStream, (item) => {
        if (item.route === null) throw new LndError("legacyRouteMissing");
        return sendToRoute(item, call).catch(asResponse);
      }),
  };
}

function routerHandlers(find: FindHandler): Handlers<lnd.routerrpc.RouterService> {
  return {
    async *SendPayment(request, call) {
      if (request.max_parts > 1) throw new LndError("partsNeedV2");
      for await (const payment of find(SendPaymentV2)(request, call))
        yield toPaymentStatus(payment);
    },
    async *TrackPayment(request, call) {
      for await (const payment of find(TrackPaymentV2)(request, call))
        yield toPaymentStatus(payment);
    },
    async SendToRoute(request, call) {
      const { preimage, failure } = await find(SendToRouteV2)(request, call);
      return { preimage, failure };
    },
  };
}

/** Fills in the defaults of a request's unset fields. */
function withDefaults<T extends MethodTypes>(
  method: MethodDefinition<T>,
  request: T["requestInput"],
): T["request"] {
  return method.decodeRequest(method.encodeRequest(request));
}

/** On a stream, an invalid request gets an error response and the stream stays open. */
function asResponse(error: unknown): lnd.SendResponseInput {
  if (!(error instanceof LndError) || error.reason === "serverStarting") throw error;
  return { payment_error: error.message, payment_hash: Buffer.alloc(32) };
}
