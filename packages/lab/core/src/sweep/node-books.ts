import type { Channel } from "@leaderlab/ledger";
import { invoiceStates, type MissedEvent } from "@leaderlab/lnd-lightning";
import { clusterName } from "@leaderlab/lnd-sim";
import { isLive } from "../nodes/close-channels.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";

/** What is left to do at your node, apart from the items that are ignored. */
export interface OpenItems {
  /** The changes that the app has not been sent. */
  readonly missed: readonly MissedEvent[];
  /** The hashes of the app's invoices that hold a payment. */
  readonly held: readonly string[];
  /** The hashes of all HTLCs in your node's channels, and of its released invoices. */
  readonly inFlight: readonly string[];
}

/**
 * Reads your node's funds and payments without a call that would count as one of the app's. Those of
 * a real node are a copy, so await `refresh` before a verdict.
 */
export class NodeBooks {
  readonly #lightning: LabNodes["deps"]["lightning"];
  readonly #real: LabNodes["deps"]["real"];
  readonly #identity: string;
  readonly #ignored = new Set<string>();

  constructor(nodes: LabNodes) {
    this.#lightning = nodes.deps.lightning;
    this.#real = nodes.deps.real;
    this.#identity = nodes.getPubkey(clusterName) ?? "";
  }

  /** Brings the books up to date. Resolves with false if the node does not answer. */
  async refresh(): Promise<boolean> {
    return this.#real?.refreshOwnNode() ?? true;
  }

  /** Says what the node or the app has used that leaderlab does not know, and that may decide a verdict. */
  describeUnknowns(): string | undefined {
    return this.#real?.describeUnknowns();
  }

  /** Leaves the items that are open now out of all later lists. */
  ignoreOpenItems(): void {
    const { held, inFlight } = this.listOpenItems();
    const unsent = this.#deliveries?.listUnsentHashes() ?? [];
    for (const hash of [...unsent, ...held, ...inFlight]) this.#ignored.add(hash);
  }

  /** The node's side of its channels, plus its coins. Others can take a deposit back until it confirms. */
  get worthMsat(): number {
    const channelMsat =
      this.#activity?.getChannelMsat?.() ??
      this.#channels.reduce((msat, channel) => msat + this.#readBalanceMsat(channel), 0);
    return 1000 * (this.#activity?.getCoinSatoshis?.() ?? 0) + channelMsat;
  }

  get activeChannelCount(): number {
    return this.#channels.filter(({ isActive }) => isActive).length;
  }

  /** Returns a function that counts new payments. Retries of the same hash count once. */
  countPayments(): () => { readonly attempted: number; readonly succeeded: number } {
    const list = () => this.#activity?.payments.list() ?? [];
    const lastIndex = list()[0]?.index ?? 0;
    const start = this.#activity?.succeededPayments.length ?? 0;
    return () => {
      const recent = this.#activity?.succeededPayments.slice(start) ?? [];
      const succeeded = new Set(recent.filter((index) => index > lastIndex)).size;
      const others = list().filter(
        ({ index, status }) => index > lastIndex && status !== "SUCCEEDED",
      );
      return { attempted: succeeded + others.length, succeeded };
    };
  }

  listOpenItems(): OpenItems {
    const isNew = (hash: string) => !this.#ignored.has(hash);
    const unsent = this.#deliveries?.listUnsent() ?? [];
    const invoices = this.#activity?.invoices.list() ?? [];
    const unresolved = invoices.filter(({ state }) => invoiceStates[state].isUnresolved);
    const held = unresolved.filter(({ isReleased }) => !isReleased);
    const released = unresolved.filter(({ isReleased }) => isReleased);
    const sending =
      this.#activity?.payments.list().filter(({ status }) => status === "IN_FLIGHT") ?? [];
    const htlcs = this.#channels.flatMap(({ htlcs }) => htlcs);
    return {
      missed: unsent.filter(({ paymentHash }) => isNew(paymentHash)),
      held: held.map(({ hash }) => hash).filter(isNew),
      inFlight: [...htlcs, ...sending, ...released].map(({ hash }) => hash).filter(isNew),
    };
  }

  /** A held HTLC must not look like a loss, although it raises the funder's commitment fee. */
  #readBalanceMsat(channel: Channel): number {
    const copy = channel.snapshot();
    for (const htlc of channel.htlcs) copy.removeHtlc(htlc, false);
    return Number(copy.balanceOf(this.#identity));
  }

  get #deliveries() {
    return this.#lightning.deliveries?.logs.get(this.#identity);
  }

  get #activity() {
    return this.#lightning.activity?.get(this.#identity);
  }

  get #channels() {
    return this.#lightning.graph?.channelsOf(this.#identity).filter(isLive) ?? [];
  }
}
