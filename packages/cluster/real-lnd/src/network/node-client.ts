import type { Clock } from "@leaderlab/clock";
import { setupCallKey } from "@leaderlab/lnd-node";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import { RpcError } from "@leaderlab/rpc";
import type { BidiCall } from "@leaderlab/rpc/client";
import type { NodeSession } from "../node/relayed-process.ts";
import { retryDelayMs } from "../programs/wait.ts";

/** How long one of the lab's own calls may take. */
const callTimeoutMs = 20_000;

/** Calls a node's current process as its admin, without the relay. */
export class NodeClient {
  session: NodeSession | undefined;
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isOnline(): boolean {
    return this.session?.signal.aborted === false && !this.session.isPaused();
  }

  /** Rejects with an RpcError, at once if the node is down or paused. */
  async call<T extends MethodTypes & { kind: "unary" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
  ): Promise<T["response"]> {
    if (!this.session || !this.isOnline) throw new RpcError("UNAVAILABLE", "the node is offline");
    const deadline = this.#clock.unixNow() + callTimeoutMs;
    return this.session.client.unary(method, request, { metadata: this.#metadata, deadline });
  }

  /** Passes each message of a stream to `listener`, until the stream or the process ends. */
  async follow<T extends MethodTypes & { kind: "serverStream" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
    listener: (message: T["response"]) => void,
    signal?: AbortSignal,
  ): Promise<void> {
    const settings = { metadata: this.#metadata, ...(signal && { signal }) };
    try {
      for await (const message of this.session?.client.serverStream(method, request, settings) ??
        [])
        listener(message);
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
    }
  }

  /**
   * Keeps a two-way stream open until the process ends, and passes each one to `serve`. It gives up
   * if this lnd does not have the method.
   */
  async keepOpen<T extends MethodTypes & { kind: "bidi" }>(
    method: MethodDefinition<T>,
    serve: (call: BidiCall<T["requestInput"], T["response"]>) => Promise<void>,
  ): Promise<void> {
    const { client, signal } = this.session as NodeSession;
    while (!signal.aborted) {
      try {
        await serve(client.bidi(method, { metadata: this.#metadata }));
      } catch (error) {
        if (!(error instanceof RpcError)) throw error;
        if (error.code === "UNIMPLEMENTED") return;
      }
      await this.#clock.sleep(retryDelayMs, signal).catch(() => {});
    }
  }

  get #metadata() {
    return { macaroon: this.session?.macaroon ?? "", [setupCallKey]: "true" };
  }
}

/** Returns undefined for a call that a node has refused or not answered. */
export function ignoreRpcError(error: unknown): undefined {
  if (!(error instanceof RpcError)) throw error;
  return undefined;
}
