import { once } from "node:events";
import { mkdirSync, readFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { createSystemRandom } from "@leaderlab/clock";
import {
  coinbaseMaturity,
  hexToBytes,
  readTransaction,
  sortParentsFirst,
  type Transaction,
} from "@leaderlab/ledger";
import { findFreePort } from "@leaderlab/rpc/ports";
import { BtcdFaucet, miningAddress } from "./btcd-faucet.ts";
import type { Launcher } from "./launcher.ts";

const callTimeoutMs = 120_000;

/** The best block. */
export interface Tip {
  readonly height: number;
  readonly hash: string;
}

/** An unconfirmed transaction, with its fee in satoshis. */
export interface MempoolEntry extends Transaction {
  readonly fee: bigint;
}

/** A real btcd on regtest and loopback, without peers. Its rewards fund a faucet. */
export class Btcd {
  /** The flags that connect lnd to it. */
  readonly lndFlags: readonly string[];
  readonly faucet: BtcdFaucet = new BtcdFaucet(this);
  readonly #url: string;
  readonly #certPath: string;

  private constructor(address: string, password: string, certPath: string) {
    this.#url = `https://lab:${password}@${address}/`;
    this.#certPath = certPath;
    const settings = [`rpchost=${address}`, "rpcuser=lab", `rpcpass=${password}`];
    this.lndFlags = [
      "--bitcoin.node=btcd",
      ...[...settings, `rpccert=${certPath}`].map((flag) => `--btcd.${flag}`),
    ];
  }

  /** Starts btcd in a new folder, and mines `blocks`, by default until the faucet has coins. Rejects with a RealRunError. */
  static async start(
    launcher: Launcher,
    path: string,
    folder: string,
    blocks = coinbaseMaturity,
  ): Promise<Btcd> {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const address = `127.0.0.1:${await findFreePort()}`;
    const password = Buffer.from(createSystemRandom().nextBytes(16)).toString("hex");
    const files = ["rpccert", "rpckey", "datadir", "logdir", "configfile"];
    const program = await launcher.launch({
      log: "btcd",
      command: [
        path,
        ...["--regtest", "--txindex", "--nolisten", "--nodnsseed", "--rpcmaxwebsockets=200"],
        ...[`--miningaddr=${miningAddress}`, `--rpclisten=${address}`, "--rpcuser=lab"],
        `--rpcpass=${password}`,
        ...files.map((flag) => `--${flag}=${join(folder, flag)}`),
      ],
    });
    const btcd = new Btcd(address, password, join(folder, "rpccert"));
    await launcher.awaitReady("btcd", program, () => btcd.getTip().then(Boolean, () => false));
    if (blocks > 0) await btcd.mine(blocks);
    return btcd;
  }

  /** Calls its JSON-RPC. Rejects with a TypeError if btcd refuses. */
  async call<Result>(method: string, ...params: readonly unknown[]): Promise<Result> {
    const options = { method: "POST", ca: readFileSync(this.#certPath), timeout: callTimeoutMs };
    const call = request(this.#url, options);
    call.on("timeout", () => call.destroy(new Error(`btcd did not answer ${method}`)));
    call.end(JSON.stringify({ jsonrpc: "1.0", id: 1, method, params }));
    const [response] = await once(call, "response");
    const reply = (await json(response)) as { result: Result; error: Error | null };
    if (reply.error) throw new TypeError(`btcd refused ${method}: ${reply.error.message}`);
    return reply.result;
  }

  getTip(): Promise<Tip> {
    return this.call("getbestblock");
  }

  async mine(blocks: number): Promise<Tip> {
    await this.call("generate", blocks);
    return this.getTip();
  }

  /** Returns a transaction of the chain or the mempool. */
  async getTransaction(txid: string): Promise<Transaction> {
    return readTransaction(hexToBytes(await this.call("getrawtransaction", txid, 0)));
  }

  /** Returns the height of a transaction's block, or undefined if it is in the mempool. */
  async getHeight(txid: string): Promise<number | undefined> {
    const { blockhash } = await this.call<{ blockhash?: string }>("getrawtransaction", txid, 1);
    return blockhash ? (await this.call<Tip>("getblockheader", blockhash)).height : undefined;
  }

  /** Returns the header of the best chain's block at a height. `time` is in Unix seconds. */
  async getHeader(height: number): Promise<Tip & { readonly time: number }> {
    return this.call("getblockheader", await this.call("getblockhash", height));
  }

  /** Returns the transactions of the best chain's block at a height, starting with the coinbase. */
  async listTransactions(height: number): Promise<readonly Transaction[]> {
    const hash = await this.call("getblockhash", height);
    const { rawtx } = await this.call<{ rawtx: { hex: string }[] }>("getblock", hash, 2);
    return rawtx.map(({ hex }) => readTransaction(hexToBytes(hex)));
  }

  /** Returns the unconfirmed transactions, each after its parents. */
  async listMempool(): Promise<readonly MempoolEntry[]> {
    const fees = await this.call<Record<string, { fee: number }>>("getrawmempool", true);
    const entries = new Map<string, MempoolEntry>();
    for (const [txid, { fee }] of Object.entries(fees)) {
      // A node may have replaced it in the meantime.
      const transaction = await this.getTransaction(txid).catch(ignoreRefusal);
      if (transaction) entries.set(txid, { ...transaction, fee: BigInt(Math.round(fee * 1e8)) });
    }
    return sortParentsFirst(entries);
  }
}

/** Ignores btcd's refusal of a call, and throws any other error. */
export function ignoreRefusal(error: unknown): undefined {
  if (error instanceof TypeError) return undefined;
  throw error;
}
