import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { p2wpkh } from "@scure/btc-signer";
import { bytesToHex } from "../chain/bytes.ts";
import { spend } from "../chain/spend.ts";
import type { Channel } from "../channels/channel.ts";
import type { Ledger } from "../ledger.ts";
import type { LedgerEvent } from "../network/events.ts";
import type { LedgerNode } from "../network/ledger-node.ts";

/** A test node with one key, which records every event that it receives. */
export class TestNode {
  readonly identity: string;
  readonly script: string;
  readonly events: LedgerEvent[] = [];
  readonly #ledger: Ledger;
  readonly #secret: Uint8Array;
  leave: () => void = () => {};

  constructor(ledger: Ledger, name: string) {
    this.#ledger = ledger;
    this.#secret = sha256(utf8ToBytes(name));
    const publicKey = secp256k1.getPublicKey(this.#secret, true);
    this.identity = bytesToHex(publicKey);
    this.script = bytesToHex(p2wpkh(publicKey).script);
    this.join();
  }

  /** Starts and returns a new process of this node, replacing the previous one. */
  join(stored?: LedgerNode["stored"]): LedgerNode {
    const node: LedgerNode = {
      identity: this.identity,
      alias: "",
      color: "#3399ff",
      address: "127.0.0.1:9735",
      payoutScript: this.script,
      ...(stored && { stored }),
      onEvent: (event) => this.events.push(event),
    };
    this.leave = this.#ledger.join(node);
    return node;
  }

  get funds(): bigint {
    return this.#ledger.chain
      .coinsOf(this.script)
      .reduce((total, { amount }) => total + amount, 0n);
  }

  open(to: TestNode, capacity: bigint, pushed = 0n): Channel {
    this.#ledger.connect(this.identity, to.identity);
    return this.#ledger.openChannel({
      funder: this.identity,
      fundee: to.identity,
      capacity,
      pushed,
      isPrivate: false,
      memo: "",
      confirmations: 1,
      pendingId: bytesToHex(sha256(utf8ToBytes(`${this.identity}${this.#ledger.channels.length}`))),
      fund: (output) => spend({ ...this.#order(), outputs: [output] }),
    });
  }

  /** Returns the channel and HTLC events so far, in order. */
  reported(): readonly string[] {
    return this.events.flatMap((event) => {
      if (event.kind === "channel") return [event.change];
      return event.kind === "htlc" ? [`${event.htlc.type} ${event.htlc.change.kind}`] : [];
    });
  }

  #order() {
    const coins = this.#ledger.chain.coinsOf(this.script).map((coin) => ({
      ...coin,
      lock: "witness" as const,
      publicKey: secp256k1.getPublicKey(this.#secret, true),
      privateKey: () => this.#secret,
    }));
    return { coins, satPerVbyte: 2n, change: this.script };
  }
}
