import { Recorder, type TakeOptions } from "./recorder.ts";
import {
  at,
  b64,
  type Fields,
  foreignAddress,
  list,
  type NodeName,
  nodeNames,
  reverseHex,
  sha256,
  stranger,
  text,
  unb64,
  unknownHash,
} from "./values.ts";

/** An invoice that a story has added. Bytes are in hex. */
export interface InvoiceRef {
  readonly request: string;
  readonly hash: string;
  readonly preimage: string;
  readonly addr: string;
}

/** A channel that a story has opened, in the forms that requests need. */
export interface ChannelRef {
  readonly name: string;
  readonly txid: string;
  /** `txid/index`. */
  readonly path: string;
  /** `txid:index`. */
  readonly text: string;
  readonly point: Fields;
  /** The short channel ID, which `untilActive` fills in. */
  id: string;
}

/** A `Recorder` with the operations that stories share: mining, invoices, payments and channels. */
export class Story extends Recorder {
  readonly key = {} as Record<NodeName, string>;
  readonly host = {} as Record<NodeName, string>;
  readonly macaroons = {} as Record<NodeName, string>;
  readonly closedAddress = this.nameText("closed-address", this.network.closedAddress);
  height = 0;
  readonly #stopped = new Set<NodeName>();

  /** Learns the nodes' keys, and mines up to `startHeight`, so that heights can be compared. */
  async begin(startHeight = 200): Promise<void> {
    for (const node of nodeNames) {
      const info = await this.ask(node, "GET", "/v1/getinfo");
      this.key[node] = this.name(node, text(info, "identity_pubkey"));
      this.host[node] = this.nameText(`host:${node}`, this.network.peerAddress(node));
      this.macaroons[node] = this.network.macaroon(node);
      this.height = Number(at(info, "block_height"));
    }
    this.name("stranger", stranger);
    this.name("unknown", unknownHash);
    this.nameText("outside", foreignAddress);
    if (this.height > startHeight) throw new Error(`the chain has more than ${startHeight} blocks`);
    if (this.height < startHeight) await this.mine(startHeight - this.height);
  }

  /** Returns a preimage and its hash, which are the same in every run. */
  secret(name: string): { readonly preimage: string; readonly hash: string } {
    const preimage = this.name(`preimage:${name}`, sha256(Buffer.from(name).toString("hex")));
    return { preimage, hash: this.name(`hash:${name}`, sha256(preimage)) };
  }

  /** Polls a path until its response passes `test`. */
  until(
    node: NodeName,
    path: string,
    test: (reply: unknown) => boolean,
    seconds = 20,
  ): Promise<void> {
    return this.poll(async () => test(await this.ask(node, "GET", path)), seconds);
  }

  untilPeers(node: NodeName, count: number): Promise<void> {
    return this.until(node, "/v1/peers", (reply) => list(reply, "peers").length === count);
  }

  async stop(node: NodeName): Promise<void> {
    this.#stopped.add(node);
    await this.network.stop(node);
    await this.pause(1);
  }

  async start(node: NodeName): Promise<void> {
    await this.network.start(node);
    this.#stopped.delete(node);
    await this.#untilSynced(0);
  }

  async mine(blocks = 1): Promise<void> {
    await this.pause(0.3);
    await this.network.mine(blocks);
    await this.#untilSynced(blocks);
  }

  /** Mines blocks with exactly these transactions, in place of the last `depth`. */
  async mineBranch(depth: number, blocks: readonly (readonly string[])[]): Promise<void> {
    await this.network.miner?.mineBranch(depth, blocks);
    await this.#untilSynced(blocks.length - depth);
  }

  /** Pays a node, mines a block and resolves with the txid. */
  async fund(node: NodeName, satoshis: number, type = "WITNESS_PUBKEY_HASH"): Promise<string> {
    const address = text(await this.ask(node, "GET", `/v1/newaddress?type=${type}`), "address");
    this.nameText(`address:fund-${this.height}`, address);
    return this.payAddress(address, satoshis);
  }

  /** Like `fund`, for an address that the story has chosen. */
  async payAddress(address: string, satoshis: number): Promise<string> {
    const txid = this.name(`tx:fund-${this.height}`, await this.network.fund(address, satoshis));
    await this.#untilSynced(1);
    return txid;
  }

  /**
   * Waits until only `held` HTLCs are pending, counted at both ends of each channel, and the
   * invoices of the others are final.
   */
  async settleHtlcs(held = 0): Promise<void> {
    await this.poll(async () => {
      const replies = await Promise.all(
        this.#running.map((node) => this.ask(node, "GET", "/v1/channels")),
      );
      const channels = replies.flatMap((reply) => list(reply, "channels"));
      return channels.flatMap((channel) => list(channel, "pending_htlcs")).length === held;
    }, 15);
    await this.untilCollected();
    await this.pause(0.3);
  }

  /** Waits until no invoice is between the release of its preimage and its final state. */
  async untilCollected(): Promise<void> {
    const isCollected = (reply: unknown) =>
      !list(reply, "invoices").some((invoice) => at(invoice, "preimage_released"));
    for (const node of this.#running)
      await this.until(node, "/v1/invoices?pending_only=true&reversed=true", isCollected, 2);
  }

  /** Adds an invoice, as a step if it has a title. */
  async invoice(
    name: string,
    node: NodeName,
    body: Fields,
    title?: string,
    path = "/v1/invoices",
  ): Promise<InvoiceRef> {
    const reply = await (title
      ? this.post(title, node, path, body)
      : this.ask(node, "POST", path, body));
    const hash = this.name(`hash:${name}`, unb64(text(reply, "r_hash") || text(body, "hash")));
    const stored = at(reply, "r_hash") && (await this.ask(node, "GET", `/v1/invoice/${hash}`));
    const request = text(reply, "payment_request");
    this.nameText(`invoice:${name} ${request.slice(0, request.lastIndexOf("1"))}`, request);
    return {
      request,
      hash,
      preimage: this.name(`preimage:${name}`, unb64(text(stored, "r_preimage"))),
      addr: this.name(`addr:${name}`, unb64(text(reply, "payment_addr"))),
    };
  }

  /** Like `invoice`, for a hold invoice. */
  async hold(name: string, node: NodeName, body: Fields, title?: string): Promise<InvoiceRef> {
    const { preimage, hash } = this.secret(name);
    const added = await this.invoice(
      name,
      node,
      { hash: b64(hash), ...body },
      title,
      "/v2/invoices/hodl",
    );
    return { ...added, preimage };
  }

  /** Records a SendPaymentV2 call with the usual limits, and resolves with the final payment. */
  async pay(
    title: string,
    node: NodeName,
    fields: Fields,
    options: TakeOptions & { readonly updates?: boolean; readonly held?: number } = {},
  ): Promise<unknown> {
    const body = {
      timeout_seconds: 15,
      fee_limit_sat: 1000,
      no_inflight_updates: !options.updates,
      ...fields,
    };
    const lines = await this.streamed(title, node, "POST", "/v2/router/send", { ...options, body });
    if (list(lines, "-1.result.htlcs").length > 0) await this.settleHtlcs(options.held);
    return at(lines, "-1.result", {});
  }

  /** Names a channel, given the ChannelPoint or PendingUpdate of its opening. */
  point(name: string, reply: unknown): ChannelRef {
    const bytes = text(reply, "funding_txid_bytes") || text(reply, "txid");
    const txid = this.name(`tx:${name}`, reverseHex(unb64(bytes)));
    const index = at(reply, "output_index", 0);
    const point = { funding_txid_str: txid, output_index: index };
    return { name, txid, path: `${txid}/${index}`, text: `${txid}:${index}`, point, id: "0" };
  }

  /** Waits until a channel is active at these nodes, and learns its ID from the first. */
  async untilActive(channel: ChannelRef, nodes: readonly NodeName[]): Promise<void> {
    for (const node of nodes.toReversed()) {
      await this.until(node, "/v1/channels", (reply) => {
        const found = list(reply, "channels").find(
          (item) => at(item, "channel_point") === channel.text && at(item, "active"),
        );
        channel.id = String(at(found, "chan_id", "0"));
        return found !== undefined;
      });
    }
    const id = BigInt(this.nameText(`chan:${channel.name}`, channel.id));
    const parts = [id >> 40n, (id >> 16n) & 0xffffffn, id & 0xffffn];
    for (const sign of id > 0n ? ":x" : "")
      this.nameText(`chan:${channel.name} with ${sign}`, parts.join(sign));
  }

  /** Waits until these nodes have both policies of a channel, and one of them passes `test`. */
  async untilKnown(
    channel: ChannelRef,
    nodes: readonly NodeName[],
    test: (policy: unknown) => boolean = () => true,
  ): Promise<void> {
    const isKnown = (edge: unknown) => {
      const policies = [at(edge, "node1_policy"), at(edge, "node2_policy")];
      return policies.every(Boolean) && policies.some(test);
    };
    for (const node of nodes) await this.until(node, `/v1/graph/edge/${channel.id}`, isKnown, 30);
    await this.pause(0.7);
  }

  get #running(): readonly NodeName[] {
    return nodeNames.filter((node) => !this.#stopped.has(node));
  }

  async #untilSynced(newBlocks: number): Promise<void> {
    this.height += newBlocks;
    const isSynced = (info: unknown) =>
      at(info, "block_height") === this.height && at(info, "synced_to_chain") === true;
    for (const node of this.#running) await this.until(node, "/v1/getinfo", isSynced, 90);
    await this.pause(0.6);
  }
}
