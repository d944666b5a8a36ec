import type { Exchange } from "../exchange.ts";
import type { CallOptions } from "../recorder.ts";
import type { ChannelRef, InvoiceRef, Story } from "../story.ts";
import { alice, at, type Fields, type NodeName, nodeNames } from "../values.ts";
import { Dice } from "./dice.ts";
import { ignoredKeys, stabilize } from "./views.ts";

export interface SequenceInvoice extends InvoiceRef {
  readonly payee: NodeName;
  /** 0 if the payer chooses the amount. */
  readonly msat: number;
  readonly kind: "plain" | "hold" | "amp";
}

export interface SequenceChannel extends ChannelRef {
  /** The funder, and then its peer. */
  readonly ends: readonly [NodeName, NodeName];
}

/** A SendPaymentV2 call. It stays open while the payee holds the payment. */
export interface SequencePayment {
  readonly stream: Exchange;
  readonly invoice: SequenceInvoice | undefined;
  hash: string;
}

export interface Subscription {
  readonly method: string;
  readonly stream: Exchange;
  readonly view: (messages: readonly unknown[]) => unknown;
}

/** A few related calls, chosen with the sequence's dice. */
export type Action = (q: Sequence) => Promise<unknown>;

/** A story in which dice choose the calls, with everything that its calls have created so far. */
export class Sequence {
  readonly story: Story;
  readonly invoices: SequenceInvoice[] = [];
  readonly payments: SequencePayment[] = [];
  readonly addresses: string[] = [];
  readonly transactions: { readonly node: NodeName; readonly txid: string }[] = [];
  readonly coins: { readonly node: NodeName; readonly outpoint: Fields }[] = [];
  readonly macaroons: { readonly node: NodeName; readonly hex: string }[] = [];
  channels: readonly SequenceChannel[] = [];
  subscriptions: readonly Subscription[] = [];
  dice: Dice;
  /** Whether an HTLC has been sent or resolved, or a channel has changed, in this action. */
  hasMovedFunds = false;
  /** Whether payments may be split over several channels, which real lnd does in a race. */
  allowsRaces = false;
  readonly #seed: number;
  #actionCount = 0;
  #stepCount = 0;
  #nameCount = 0;

  constructor(story: Story, seed: number) {
    this.story = story;
    this.#seed = seed;
    this.dice = new Dice(seed, 0);
  }

  /** Starts a chapter with new dice, so that a difference in one action doesn't shift the next. */
  beginAction(name: string): void {
    this.story.chapter = `${++this.#actionCount} ${name}`;
    this.dice = new Dice(this.#seed, this.#actionCount);
    this.hasMovedFunds = false;
    this.#stepCount = 0;
  }

  /** Returns the title of the next step. */
  title(method: string): string {
    return `${++this.#stepCount} ${method}`;
  }

  /** Returns a new name for a value in the recording. */
  newName(): string {
    return `${this.#actionCount}.${++this.#nameCount}`;
  }

  /** Picks a node. alice is the busiest, so that her lists have several pages. */
  node(): NodeName {
    return this.dice.pick([alice, ...nodeNames]);
  }

  other(node: NodeName): NodeName {
    return this.dice.pick(nodeNames.filter((name) => name !== node));
  }

  channel(node: NodeName): SequenceChannel {
    return this.dice.pick(this.channels.filter(({ ends }) => ends.includes(node)));
  }

  /** Picks an amount in satoshis. 354 is the dust limit. */
  amount(): number {
    const { dice } = this;
    return dice.pick([1, 20, 353, 354, 1000, 4321, 15_000, 60_000, dice.between(1, 120_000)]);
  }

  /** Records a call, and resolves with its response, or with undefined if it has failed. */
  async get(method: string, node: NodeName, path: string, query: Fields = {}, macaroon?: string) {
    const options = { ...callOptions, ...(macaroon !== undefined && { macaroon }) };
    return unlessFailed(
      await this.story.get(this.title(method), node, withQuery(path, query), options),
    );
  }

  /** Like `get`. */
  async post(method: string, node: NodeName, path: string, body: Fields = {}) {
    return unlessFailed(await this.story.post(this.title(method), node, path, body, callOptions));
  }

  /** Like `get`. */
  async delete(method: string, node: NodeName, path: string, query: Fields = {}) {
    return unlessFailed(
      await this.story.delete(this.title(method), node, withQuery(path, query), callOptions),
    );
  }

  /** Records the messages that a stream has received so far. */
  take(method: string, stream: Exchange, view: Subscription["view"]) {
    const options = { seconds: 0, ignore: ignoredKeys };
    return this.story.take(this.title(method), stream, {
      ...options,
      view: (messages) => view(stabilize(messages) as unknown[]),
    });
  }
}

const callOptions: CallOptions = { view: stabilize, ignore: ignoredKeys };

const unlessFailed = (reply: unknown) => (at(reply, "code") ? undefined : reply);

export function withQuery(path: string, query: Fields): string {
  const search = String(new URLSearchParams(query as Record<string, string>));
  return search === "" ? path : `${path}?${search}`;
}
