import { type Clock, withTimeout } from "@leaderlab/clock";
import type * as lnd from "@leaderlab/proto/lnd";
import { type Endpoint, mapMessages } from "@leaderlab/rpc";
import type { MiddlewareConfig } from "../config/middleware-config.ts";
import { LndError } from "../errors/index.ts";
import { setupCallKey } from "../overrides/metadata-keys.ts";
import { needsMacaroon } from "../state/wallet-state.ts";
import { interceptCall } from "./intercept-call.ts";
import { MiddlewareClient } from "./middleware-client.ts";

const minNameBytes = 5;

/**
 * The middlewares registered through RegisterRPCMiddleware, in order. Mirrors: lnd
 * rpcperms.InterceptorChain.
 */
export class MiddlewareChain {
  readonly #clock: Clock;
  readonly #config: MiddlewareConfig;
  readonly #clients = new Map<string, MiddlewareClient>();
  #lastRequestId = 0;

  constructor(clock: Clock, config: MiddlewareConfig) {
    this.#clock = clock;
    this.#config = config;
  }

  /** Returns the name of the middleware that handles a custom caveat. */
  findHandler(caveat: string): string | undefined {
    return [...this.#clients].find(
      ([, { registration }]) => registration.custom_macaroon_caveat_name === caveat,
    )?.[0];
  }

  /** Serves RegisterRPCMiddleware. */
  async *register(
    messages: AsyncIterable<lnd.RPCMiddlewareResponse>,
    signal: AbortSignal,
  ): AsyncIterable<lnd.RPCMiddlewareRequestInput> {
    const { isEnabled, timeoutMs } = this.#config;
    if (!isEnabled) throw new LndError("middlewareDisabled");
    const responses = messages[Symbol.asyncIterator]();
    const first = await withTimeout(this.#clock, timeoutMs, responses.next(), {
      createError: () => new LndError("middlewareSilent"),
    });
    if (first.done) throw new LndError("middlewareNoMessage");
    const registration = first.value.register;
    if (!registration) throw new LndError("middlewareNotRegistering");
    this.#check(registration);
    const client = new MiddlewareClient(registration, this.#clock, timeoutMs);
    this.#clients.set(registration.middleware_name, client);
    try {
      yield* client.serve(responses, signal);
    } finally {
      this.#clients.delete(registration.middleware_name);
    }
  }

  /** Wraps an endpoint so that its calls pass through the chain. */
  intercept(endpoint: Endpoint): Endpoint {
    const { isEnabled, mandatory } = this.#config;
    const { name, path } = endpoint.method;
    if (name === "RegisterRPCMiddleware" || (!isEnabled && mandatory.length === 0)) return endpoint;
    return mapMessages(endpoint, (call) => {
      const missing = mandatory.find((name) => !this.#clients.has(name));
      // A lab has to fund its nodes before an app can register a middleware.
      const isSetup = call.metadata(setupCallKey).includes("true");
      if (missing && needsMacaroon(path) && !isSetup)
        throw new LndError("middlewareMandatory", missing);
      return this.#clients.size === 0
        ? {}
        : interceptCall(call, ++this.#lastRequestId, this.#clients);
    });
  }

  #check(registration: lnd.MiddlewareRegistration): void {
    const { middleware_name: name, custom_macaroon_caveat_name: caveat } = registration;
    const isReadOnly = registration.read_only_mode;
    if (Buffer.byteLength(name) < minNameBytes) throw new LndError("middlewareName");
    if (isReadOnly && caveat !== "") throw new LndError("middlewareBothModes");
    if (!isReadOnly && Buffer.byteLength(caveat) < minNameBytes)
      throw new LndError("middlewareNoMode");
    if (this.#clients.has(name)) throw new LndError("middlewareNameTaken", name);
    const mayShare = isReadOnly && !this.#config.allowsOneReadOnly;
    const existingHandler = mayShare ? undefined : this.findHandler(caveat);
    if (existingHandler !== undefined)
      throw new LndError("middlewareCaveatTaken", caveat, existingHandler);
  }
}
