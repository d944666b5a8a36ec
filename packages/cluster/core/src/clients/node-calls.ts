import { parseDuration } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError, type StatusCode } from "@leaderlab/rpc";
import type { CallSettings, RpcClient } from "@leaderlab/rpc/client";
import type { Cluster } from "../cluster/cluster-api.ts";
import { walletPassword } from "../cluster/start-cluster.ts";
import type { NodeCall } from "./node-call.ts";

type Method = NodeCall["method"] | "UnlockWallet";

interface CallResult {
  readonly code: StatusCode;
  readonly message?: string;
}

const defaultDeadlineMs = 45_000;
/** The pause between the calls of a client with `repeatFor`. */
const repeatDelayMs = 20;
/** The maximum number of clients that are calling at once. */
const maxClients = 1000;

const { GetInfo, AddInvoice } = lnd.lightning.methods;
const requests: Record<Method, (client: RpcClient, settings: CallSettings) => Promise<unknown>> = {
  GetInfo: (client, settings) => client.unary(GetInfo, {}, settings),
  AddInvoice: (client, settings) => client.unary(AddInvoice, { value: "1" }, settings),
  UnlockWallet: (client, settings) =>
    client.unary(
      lnd.walletUnlocker.methods.UnlockWallet,
      { wallet_password: Buffer.from(walletPassword) },
      settings,
    ),
};

/** Makes a scenario's calls to nodes in the background, and records them on the timeline. */
export class NodeCalls {
  readonly #cluster: Pick<Cluster, "node" | "nodes" | "clock" | "timeline">;
  /** Cancels each client that is still calling. */
  readonly #clients = new Set<AbortController>();
  #lastCall = 0;

  constructor(cluster: Pick<Cluster, "node" | "nodes" | "clock" | "timeline">) {
    this.#cluster = cluster;
  }

  /** Starts a client. Throws a NodeStateError if there is no such node. */
  send(call: Omit<NodeCall, "method"> & { readonly method: Method }): void {
    this.#cluster.node(call.node);
    if (this.#clients.size >= maxClients) {
      throw new Error(`${maxClients} calls are already waiting; give them a shorter deadline`);
    }
    const client = new AbortController();
    this.#clients.add(client);
    void this.#run(call, client.signal).finally(() => this.#clients.delete(client));
  }

  /** Cancels the calls in flight, which then get no `callEnded` event. */
  close(): void {
    for (const client of this.#clients) client.abort();
  }

  async #run(request: Parameters<NodeCalls["send"]>[0], signal: AbortSignal): Promise<void> {
    const { clock, timeline } = this.#cluster;
    const { node, method, deadline = "", repeatFor = "" } = request;
    const fields = { node, method, call: ++this.#lastCall };
    const endMs = clock.now() + (parseDuration(repeatFor) ?? 0);
    timeline.append({ kind: "callSent", ...fields });
    let previous: CallResult | undefined;
    do {
      const sentMs = clock.now();
      const result = await this.#call(
        node,
        method,
        parseDuration(deadline) ?? defaultDeadlineMs,
        signal,
      );
      if (signal.aborted) return;
      if (result.code !== previous?.code || result.message !== previous.message) {
        const tookMs = Math.round(clock.now() - sentMs);
        timeline.append({ kind: "callEnded", ...fields, ...result, tookMs });
      }
      previous = result;
      if (clock.now() < endMs) await clock.sleep(repeatDelayMs, signal).catch(() => {});
    } while (clock.now() < endMs && !signal.aborted);
  }

  async #call(
    name: string,
    method: Method,
    deadlineMs: number,
    stopSignal: AbortSignal,
  ): Promise<CallResult> {
    const controller = new AbortController();
    const abort = () => controller.abort();
    const timer = this.#cluster.clock.setTimer(deadlineMs, abort);
    stopSignal.addEventListener("abort", abort);
    let client: RpcClient | undefined;
    try {
      client = this.#cluster.node(name).connect();
      const metadata = method === "UnlockWallet" ? {} : { macaroon: this.#findMacaroon(name) };
      await requests[method](client, { metadata, signal: controller.signal });
      return { code: "OK" };
    } catch (error) {
      if (controller.signal.aborted)
        return { code: "DEADLINE_EXCEEDED", message: "context deadline exceeded" };
      if (error instanceof RpcError) return { code: error.code, message: error.message };
      const { code, message } = error as Error & { readonly code?: string };
      // Without the node's certificate, no connection can be made.
      if (code === "ENOENT")
        return { code: "UNAVAILABLE", message: `${name} has not written its TLS certificate` };
      return { code: "UNKNOWN", message };
    } finally {
      timer.cancel();
      stopSignal.removeEventListener("abort", abort);
      client?.close();
    }
  }

  /** Returns the node's admin macaroon or, as it may never have led, that of any other node. */
  #findMacaroon(name: string): string {
    for (const node of [this.#cluster.node(name), ...this.#cluster.nodes]) {
      try {
        return node.macaroon;
      } catch {
        // This node has not written its macaroons.
      }
    }
    return "";
  }
}
