import { decodeRawTransaction, pointText } from "@leaderlab/ledger";
import { sendsOnChain } from "./point-names.ts";

/** How many txids and outpoints are remembered. An app republishes only its recent transactions. */
const maxKnown = 100_000;

/** The fields in which requests and responses identify a transaction. */
interface Message {
  readonly txid?: string;
  readonly tx_hex?: Uint8Array;
  readonly raw_tx?: Uint8Array;
  readonly publish_error?: string;
}

/** Counts the app's on-chain sends. A transaction that is published again or replaced counts once. */
export class OnChainSends {
  count = 0;
  /** The txids of the sends, and the outpoints that they are known to spend. Oldest first. */
  readonly #known = new Set<string>();

  /** Called for each response of a call, even a lost one. */
  note(method: string, request: unknown, response: unknown): void {
    const isPublish = method === "PublishTransaction";
    if (!isPublish && !sendsOnChain(method)) return;
    const { txid, raw_tx, publish_error } = response as Message;
    if (publish_error) return;
    const raw = isPublish ? (request as Message | undefined)?.tx_hex : raw_tx;
    const sent = raw && decodeRawTransaction(Buffer.from(raw).toString("hex"));
    const keys = sent ? [sent.txid, ...sent.inputs.map(pointText)] : txid ? [txid] : [];
    if (!isPublish || !keys.some((key) => this.#known.has(key))) this.count += 1;
    for (const key of keys) this.#known.add(key);
    for (const oldest of this.#known) {
      if (this.#known.size <= maxKnown) break;
      this.#known.delete(oldest);
    }
  }
}
