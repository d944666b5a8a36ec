import { once } from "node:events";
import { mkdirSync, readFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { createSystemRandom } from "@leaderlab/clock";
import { encodeLegacyTransaction } from "@leaderlab/ledger";
import { findFreePort } from "@leaderlab/rpc/ports";
import pLimit from "p-limit";
import type { Launcher } from "./launcher.ts";

/** The P2SH output of the script OP_TRUE, whose coins can be spent without a wallet. */
const faucet = {
  address: "2ND8PB9RrfCaAcjfjP1Y6nAgFd9zWHYX4DN",
  script: "a914da1745e9b549bd0bfa1a569971c77eba30cd5a4b87",
  inputScript: "0151",
} as const;
/** The address to which a `Btcd` mines. */
export const miningAddress = faucet.address;
/** How many confirmations a block's reward needs before it can be spent. */
const maturity = 100;
/** About 5 sat/vbyte, in satoshis. */
const fees = { base: 500n, perInput: 250n } as const;
const minChange = 1000n;
const callTimeoutMs = 120_000;

interface Coin {
  readonly txid: string;
  readonly index: number;
  readonly amount: bigint;
}

/** The best block. */
export interface Tip {
  readonly height: number;
  readonly hash: string;
}

/** A real btcd on regtest and loopback, without peers. Its rewards fund a faucet. */
export class Btcd {
  /** The flags that connect lnd to it. */
  readonly lndFlags: readonly string[];
  readonly #url: string;
  readonly #certPath: string;
  /** The faucet's coins, apart from the rewards from `#nextReward` on. */
  #coins: Coin[] = [];
  #nextReward = 1;
  /** Each payment spends the change of the one before. */
  readonly #payments = pLimit(1);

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
    blocks = maturity,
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
        ...[`--miningaddr=${faucet.address}`, `--rpclisten=${address}`, "--rpcuser=lab"],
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

  /** Pays satoshis from the faucet to an output script, without mining. Resolves with the txid. */
  pay(script: string, amount: bigint): Promise<string> {
    return this.#payments(() => this.#pay(script, amount));
  }

  async #pay(script: string, amount: bigint): Promise<string> {
    const getChange = () =>
      this.#coins.reduce((sum, coin) => sum + coin.amount - fees.perInput, -amount - fees.base);
    while (getChange() < minChange) this.#coins.push(await this.#takeReward());
    const change = { script: faucet.script, amount: getChange() };
    const inputs = this.#coins.map((coin) => ({ ...coin, script: faucet.inputScript }));
    const raw = encodeLegacyTransaction(inputs, [{ script, amount }, change]);
    const txid = await this.call<string>("sendrawtransaction", raw);
    this.#coins = [{ txid, index: 1, amount: change.amount }];
    return txid;
  }

  async #takeReward(): Promise<Coin> {
    if (this.#nextReward + maturity - 1 > (await this.getTip()).height)
      throw new TypeError("the faucet has too few coins. Send less, or mine more blocks.");
    const hash = await this.call("getblockhash", this.#nextReward++);
    type Block = { rawtx: [{ txid: string; vout: [{ value: number }] }] };
    const [{ txid, vout }] = (await this.call<Block>("getblock", hash, 2)).rawtx;
    return { txid, index: 0, amount: BigInt(Math.round(vout[0].value * 1e8)) };
  }
}
