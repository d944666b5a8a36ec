import { createHash } from "node:crypto";
import type { Clock } from "@leaderlab/clock";
import type { ClusterNode } from "@leaderlab/cluster-core";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import type { RpcClient } from "@leaderlab/rpc/client";

export const methods = { ...lnd.lightning.methods, ...lnd.invoices.methods, ...lnd.router.methods };

export interface TestInvoice {
  readonly request: string;
  readonly hash: Buffer;
  readonly preimage: Buffer;
}

const sha256 = (data: string | Buffer) => createHash("sha256").update(data).digest();
const toMessage = (error: Error & { details?: string }) => error.details ?? error.message;

/** Calls one node of a cluster over the app's link, on either runtime. */
export class NodeClient {
  readonly node: ClusterNode;
  /** The number of replies and stream messages received. */
  received = 0;
  readonly #clock: Clock;
  #client: RpcClient;
  #invoiceCount = 0;

  constructor(node: ClusterNode, clock: Clock) {
    this.node = node;
    this.#clock = clock;
    this.#client = node.connect();
  }

  /** Replaces the connection, which skips gRPC's backoff after a restart. */
  reconnect(): void {
    this.close();
    this.#client = this.node.connect();
  }

  close(): void {
    this.#client.close();
  }

  get #settings() {
    return { metadata: { macaroon: this.node.macaroon } };
  }

  readonly call: RpcClient["unary"] = async (method, request) => {
    const reply = await this.#client.unary(method, request, this.#settings);
    this.received += 1;
    return reply;
  };

  /** Collects a stream's messages. `ended` resolves with the error message, if there is one. */
  subscribe<Types extends MethodTypes & { kind: "serverStream" }>(
    method: MethodDefinition<Types>,
    request: Types["requestInput"] = {},
  ) {
    const messages: ReturnType<typeof JSON.parse>[] = [];
    const read = async () => {
      for await (const message of this.#client.serverStream(method, request, this.#settings)) {
        this.received += 1;
        messages.push(message);
      }
    };
    return { messages, ended: read().catch(toMessage) };
  }

  async addInvoice({ hold = false, expiry = 0 } = {}): Promise<TestInvoice> {
    const preimage = sha256(`${this.node.name} ${this.#invoiceCount++}`);
    const hash = sha256(preimage);
    const terms = { value: 1000, private: true, expiry };
    const added = await (hold
      ? this.call(methods.AddHoldInvoice, { ...terms, hash })
      : this.call(methods.AddInvoice, { ...terms, r_preimage: preimage }));
    return { request: added.payment_request, hash, preimage };
  }

  /** Resolves with the payment's status, failure reason or error, after at most `seconds`. */
  pay({ request }: TestInvoice, seconds = 20): Promise<string> {
    const order = { payment_request: request, timeout_seconds: 60, fee_limit_sat: 100 };
    return this.#readOutcome(this.subscribe(methods.SendPaymentV2, order), seconds);
  }

  async payTo(payee: NodeClient, seconds?: number): Promise<string> {
    return this.pay(await payee.addInvoice(), seconds);
  }

  track({ hash }: TestInvoice, seconds = 20): Promise<string> {
    return this.#readOutcome(
      this.subscribe(methods.TrackPaymentV2, { payment_hash: hash }),
      seconds,
    );
  }

  settle({ preimage }: TestInvoice): Promise<string> {
    return this.call(methods.SettleInvoice, { preimage }).then(() => "ok", toMessage);
  }

  cancel({ hash }: TestInvoice): Promise<string> {
    return this.call(methods.CancelInvoice, { payment_hash: hash }).then(() => "ok", toMessage);
  }

  async lookup({ hash }: TestInvoice): Promise<string> {
    return (await this.call(methods.LookupInvoice, { r_hash: hash })).state;
  }

  async countHints({ request }: TestInvoice): Promise<number> {
    return (await this.call(methods.DecodePayReq, { pay_req: request })).route_hints.length;
  }

  async newAddress(): Promise<string> {
    return (await this.call(methods.NewAddress, {})).address;
  }

  /** Returns "active" or "inactive" for each open channel, sorted. */
  async listChannels(): Promise<string[]> {
    const { channels } = await this.call(methods.ListChannels, {});
    return channels.map(({ active }) => (active ? "active" : "inactive")).sort();
  }

  async countActive(): Promise<number> {
    return (await this.listChannels()).filter((state) => state === "active").length;
  }

  async connectTo(peer: NodeClient): Promise<void> {
    const { identity_pubkey: pubkey, uris } = await peer.call(methods.GetInfo, {});
    const host = uris[0]?.split("@")[1] ?? "127.0.0.1";
    await this.call(methods.ConnectPeer, { addr: { pubkey, host } });
  }

  /** Funds a channel of 2,000,000 satoshis, and pushes half. It mines nothing. */
  async openChannel(peer: NodeClient, isPrivate = false): Promise<void> {
    await this.call(methods.OpenChannelSync, {
      node_pubkey_string: (await peer.call(methods.GetInfo, {})).identity_pubkey,
      local_funding_amount: 2_000_000,
      push_sat: 1_000_000,
      private: isPrivate,
    });
  }

  async #readOutcome({ messages, ended }: ReturnType<NodeClient["subscribe"]>, seconds: number) {
    const timeout = new AbortController();
    const error = await Promise.race([ended, this.#clock.sleep(seconds * 1000, timeout.signal)]);
    timeout.abort();
    const { status = "no answer", failure_reason = "" } = messages.at(-1) ?? {};
    return error ?? (status === "FAILED" ? failure_reason.replace("FAILURE_REASON_", "") : status);
  }
}
