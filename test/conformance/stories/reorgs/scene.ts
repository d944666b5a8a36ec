import assert from "node:assert/strict";
import { readTransaction } from "../../../../packages/bitcoin/ledger/src/chain/transaction.ts";
import { toScript } from "../../../../packages/lnd/lightning/src/testing/memory-lab.ts";
import type { Exchange } from "../exchange.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, type Fields, list, reverseHex, text, unb64 } from "../values.ts";

/** A transaction in hex, with its ID. */
export interface Tx {
  readonly txid: string;
  readonly hex: string;
}

interface Coin {
  readonly txid: string;
  readonly index: number;
  readonly satoshis: number;
}

/** The P2SH address of OP_TRUE, whose coins need no signature. */
const customer = "2ND8PB9RrfCaAcjfjP1Y6nAgFd9zWHYX4DN";
const coinCount = 40;
const coinSatoshis = 1_000_000;
const notifier = "/v2/chainnotifier/register";

const toLittleEndian = (value: number, bytes: number) =>
  reverseHex(value.toString(16).padStart(2 * bytes, "0"));

/** Alice's wallet and streams, and a customer whose transactions can be replaced. */
export class Scene {
  readonly #story: Story;
  readonly #names = new Map<string, string>();
  readonly #streams = new Map<string, Exchange>();
  #coins: Coin[] = [];
  /** Lists leave out the blocks of earlier chapters. */
  #startHeight = 0;

  constructor(story: Story) {
    this.#story = story;
  }

  /** Gives the customer a confirmed coin for each deposit. */
  async fundCustomer(): Promise<void> {
    const satoshis = (coinCount + 1) * coinSatoshis;
    const txid = await this.#story.payAddress(customer, satoshis);
    const { outputs } = readTransaction(
      Buffer.from(await this.#miner.readTransaction(txid), "hex"),
    );
    const index = outputs.findIndex(({ amount }) => amount === BigInt(satoshis));
    const parts = Array.from({ length: coinCount }, () => [customer, coinSatoshis] as const);
    const split = this.spend("split", { txid, index, satoshis }, parts, 10_000);
    await this.mine(split);
    this.#coins = parts.map((_, index) => ({ txid: split.txid, index, satoshis: coinSatoshis }));
  }

  /** Closes the streams of the previous chapter, and subscribes to transactions and blocks. */
  async begin(): Promise<void> {
    this.#startHeight = this.#story.height + 1;
    await this.subscribe();
  }

  async subscribe(): Promise<void> {
    for (const stream of this.#streams.values()) stream.close();
    this.#streams.clear();
    this.#streams.set(
      "transactions",
      await this.#story.subscribe(alice, "/v1/transactions/subscribe"),
    );
    await this.watch("blocks", "blocks", {});
  }

  async watch(name: string, kind: "blocks" | "confirmations" | "spends", body: Fields) {
    this.#streams.set(name, this.#story.open(alice, "POST", `${notifier}/${kind}`, body));
    await this.#story.pause(0.3);
  }

  /** Waits for a payment to an address, by default for its first confirmation from the next block on. */
  watchPayment(name: string, address: string, fields: Fields & { tx?: Tx } = {}): Promise<void> {
    const { tx, ...rest } = fields;
    return this.watch(name, "confirmations", {
      ...{ script: b64(toScript(address)), num_confs: 1, height_hint: this.#story.height },
      ...(tx && { txid: b64(reverseHex(tx.txid)) }),
      ...rest,
    });
  }

  async newAddress(type = "WITNESS_PUBKEY_HASH"): Promise<string> {
    return text(await this.#story.ask(alice, "GET", `/v1/newaddress?type=${type}`), "address");
  }

  takeCoin(): Coin {
    return this.#coins.pop() ?? assert.fail("the customer has no coin left");
  }

  /** Builds a replaceable payment of the customer. */
  spend(
    name: string,
    coin: Coin,
    payments: readonly (readonly [string, number])[],
    fee = 1000,
  ): Tx {
    const change = payments.reduce((rest, [, satoshis]) => rest - satoshis, coin.satoshis - fee);
    const outputs = [...payments, [customer, change] as const].map(([address, satoshis]) => {
      const script = toScript(address);
      return toLittleEndian(satoshis, 8) + toLittleEndian(script.length / 2, 1) + script;
    });
    const input = `${reverseHex(coin.txid)}${toLittleEndian(coin.index, 4)}020151fdffffff`;
    const count = toLittleEndian(outputs.length, 1);
    return this.name(name, `0200000001${input}${count}${outputs.join("")}00000000`);
  }

  /** Builds a deposit to a new address, and two transactions that can replace it. */
  async prepareDeposit(name: string, satoshis: number) {
    const [address, coin] = [await this.newAddress(), this.takeCoin()];
    return {
      address,
      original: this.spend(name, coin, [[address, satoshis]]),
      bumped: this.spend(`${name}, bumped`, coin, [[address, satoshis]], 3000),
      redirected: this.spend(`${name}, redirected`, coin, [], 5000),
    };
  }

  /** Makes the steps show a transaction under a name. */
  name(name: string, hex: string): Tx {
    const { txid } = readTransaction(Buffer.from(hex, "hex"));
    this.#names.set(this.#story.name(`tx:${name}`, txid), name);
    return { txid, hex };
  }

  async broadcast(...transactions: Tx[]): Promise<void> {
    for (const { hex } of transactions) {
      await this.#miner.broadcast(hex);
      await this.#story.pause(0.4);
    }
  }

  /** Mines one block with exactly these transactions. */
  mine(...transactions: Tx[]): Promise<void> {
    return this.reorg(0, transactions);
  }

  reorg(depth: number, ...blocks: (readonly Tx[])[]): Promise<void> {
    const branch = blocks.map((block) => block.map(({ hex }) => hex));
    return this.#story.mineBranch(depth, branch);
  }

  /** Records what the streams have sent since the last time. */
  async noteStreams(title: string): Promise<void> {
    await this.#story.pause(0.4);
    const events = [...this.#streams].flatMap(([name, stream]) => {
      const lines = stream.lines.splice(0).map((line) => this.#describeEvent(line));
      if (stream.ended && this.#streams.delete(name)) lines.push("ended");
      return lines.length > 0 ? [[name, lines]] : [];
    });
    const request = { verb: "STREAMS", path: "", body: null };
    const reply = Object.fromEntries(events);
    this.#story.note(`${title}: streams`, { node: alice, request, status: 200, reply });
  }

  /** Records the streams, and the wallet's transactions, balance and coins. */
  async look(title: string): Promise<void> {
    const s = this.#story;
    await this.noteStreams(title);
    await this.list(`${title}: transactions`, { start_height: this.#startHeight, end_height: -1 });
    const only = ["confirmed_balance", "unconfirmed_balance", "locked_balance"];
    await s.get(`${title}: balance`, alice, "/v1/balance/blockchain", { only });
    const max_confs = Math.max(0, s.height - this.#startHeight + 1);
    await s.get(`${title}: coins`, alice, "/v1/utxos", {
      query: { max_confs },
      view: (reply) =>
        list(reply, "utxos")
          .map((coin) => {
            const name = this.#names.get(text(coin, "outpoint.txid_str"));
            return `${name}: ${at(coin, "amount_sat")} sat, ${at(coin, "confirmations")} confirmations`;
          })
          .sort(),
    });
  }

  /** Records GetTransactions. Unconfirmed transactions are in the order of their random hashes, so it sorts those. */
  async list(title: string, query: Fields): Promise<void> {
    const view = (reply: unknown) => {
      const lines = list(reply, "transactions").map((tx) => this.#describeTransaction(tx));
      const unconfirmed = lines.filter((line) => line.includes("height 0")).sort();
      return lines.map((line) => (line.includes("height 0") ? unconfirmed.shift() : line));
    };
    await this.#story.get(title, alice, "/v1/transactions", { query, view });
  }

  get #miner() {
    return this.#story.network.miner ?? assert.fail("this story needs btcd");
  }

  #describeTransaction(tx: unknown): string {
    const [name, block] = [this.#names.get(text(tx, "tx_hash")), at(tx, "block_hash") ? "a" : "no"];
    return `${name}: ${at(tx, "amount")} sat, ${at(tx, "num_confirmations")} confirmations, height ${at(tx, "block_height")}, ${block} block hash`;
  }

  #describeEvent(line: unknown): string {
    const event = at(line, "result");
    const nameRaw = (path: string) =>
      this.#names.get(readTransaction(Buffer.from(unb64(text(event, path)), "hex")).txid);
    if (!event) return `error: ${at(line, "error.message")}`;
    if (at(event, "tx_hash")) return this.#describeTransaction(event);
    if (at(event, "conf"))
      return `${nameRaw("conf.raw_tx")}: confirmed at ${at(event, "conf.block_height")}, index ${at(event, "conf.tx_index")}`;
    if (at(event, "spend"))
      return `${nameRaw("spend.raw_spending_tx")}: spent at ${at(event, "spend.spending_height")}`;
    return at(event, "reorg") ? "reorg" : `block ${at(event, "height")}`;
  }
}

/** What the chapters share. */
export interface Shared {
  scene: Scene;
}
