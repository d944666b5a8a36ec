import assert from "node:assert/strict";
import { RawTx } from "@scure/btc-signer";
import { bytesToHex, hexToBytes } from "../chain/bytes.ts";
import {
  type Outpoint,
  readTransaction,
  type Transaction,
  type TxOutput,
} from "../chain/transaction.ts";
import type { Channel } from "../channels/channel.ts";
import { type ChannelLimits, defaultLimits, type SideTerms } from "../channels/channel-terms.ts";
import type { ChannelPolicy } from "../channels/policy.ts";
import { Ledger } from "../ledger.ts";
import type { LedgerEvent } from "../network/events.ts";
import type { LedgerNode } from "../network/ledger-node.ts";
import type { OpenOrder } from "../network/openings.ts";

/** Returns a P2WPKH script with `name` in place of the key hash. */
export function namedScript(name: string): string {
  return `0014${bytesToHex(new TextEncoder().encode(name.padEnd(20)))}`;
}

/** Builds an unsigned transaction. The chain does not verify signatures. */
export function unsigned(inputs: readonly Outpoint[], outputs: readonly TxOutput[]): Transaction {
  return readTransaction(
    RawTx.encode({
      version: 2,
      segwitFlag: undefined,
      inputs: inputs.map(({ txid, index }) => ({
        txid: hexToBytes(txid),
        index,
        finalScriptSig: new Uint8Array(),
        sequence: 0,
      })),
      outputs: outputs.map(({ amount, script }) => ({ amount, script: hexToBytes(script) })),
      witnesses: undefined,
      lockTime: 0,
    }),
  );
}

/** Returns the terms of a side that imposes these constraints on its peer. */
export function termsWithLimits(
  limits: Partial<ChannelLimits>,
  terms?: Partial<SideTerms>,
): SideTerms {
  const demands = { ...defaultLimits(1_000_000n), ...limits };
  return { demands, closeScript: undefined, policy: {}, ...terms };
}

/**
 * A ledger whose nodes use names instead of keys, and whose channels are funded without signing.
 */
export class TestNetwork {
  nowMs = 1_766_000_000_500;
  readonly ledger: Ledger = new Ledger(() => this.nowMs);
  readonly events: { readonly to: string; readonly event: LedgerEvent }[] = [];
  readonly #leave = new Map<string, () => void>();

  constructor(...names: readonly string[]) {
    for (const name of names) this.join(name);
  }

  join(name: string, overrides: Partial<LedgerNode> = {}): LedgerNode {
    const node: LedgerNode = {
      identity: name,
      alias: name,
      color: "#3399ff",
      address: "127.0.0.1:9735",
      payoutScript: namedScript(name),
      onEvent: (event) => this.events.push({ to: name, event }),
      ...overrides,
    };
    this.#leave.set(name, this.ledger.join(node));
    return node;
  }

  leave(name: string): void {
    this.#leave.get(name)?.();
  }

  /** Funds each channel from the coinbase of a different block. */
  readonly fund = (...outputs: readonly TxOutput[]): Transaction => {
    const block = this.ledger.chain.blockAt(this.ledger.channels.length + 1);
    return unsigned([{ txid: block?.transactions[0]?.txid ?? assert.fail(), index: 0 }], outputs);
  };

  /** Connects two nodes, and funds a channel of 1,000,000 satoshis. No block is mined. */
  open(funder: string, fundee: string, order: Partial<OpenOrder> = {}): Channel {
    for (const name of [funder, fundee]) if (!this.ledger.nodeOf(name)) this.join(name);
    this.ledger.connect(funder, fundee);
    return this.ledger.openChannel({
      funder,
      fundee,
      capacity: 1_000_000n,
      pushed: 0n,
      isPrivate: false,
      memo: "",
      confirmations: 1,
      pendingId: "01",
      fund: this.fund,
      ...order,
    });
  }

  setPolicy(channel: Channel, from: string, changes: Partial<ChannelPolicy>): void {
    const policy = channel.policies.get(from) ?? assert.fail();
    this.ledger.setPolicy(channel, from, { ...policy, ...changes });
  }

  /** Returns the amounts of a node's coins. */
  coinsOf(name: string): readonly bigint[] {
    return this.ledger.chain.coinsOf(namedScript(name)).map(({ amount }) => amount);
  }

  /** Runs `action` and returns its events as `receiver event` strings, omitting chain events. */
  captureEvents(action: () => unknown): readonly string[] {
    this.events.length = 0;
    action();
    return this.events.flatMap(({ to, event }) =>
      describeEvent(event).map((text) => `${to} ${text}`),
    );
  }
}

function describeEvent(event: LedgerEvent): readonly string[] {
  switch (event.kind) {
    case "block":
    case "blockDisconnected":
    case "transaction":
    case "transactionRemoved":
      return [];
    case "peer":
      return [`${event.isOnline ? "meets" : "loses"} ${event.identity}`];
    case "channel":
      return [event.change];
    case "htlc":
      return [`${event.htlc.type} ${event.htlc.change.kind}`];
    case "graph": {
      const { change } = event;
      if (change.kind === "closed") return [`closed at ${change.height}`];
      return [`${change.kind} of ${change.kind === "node" ? change.identity : change.from}`];
    }
    default:
      return [event.kind];
  }
}
