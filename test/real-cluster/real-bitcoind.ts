import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { miningAddress } from "@leaderlab/real-lnd/programs";
import { TestProcess } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import type { Chain } from "./chain.ts";
import { programs } from "./programs.ts";
import type { Json } from "./request-json.ts";
import { retry } from "./wait-for.ts";

type Addresses = Readonly<Record<"rpc" | "peer" | "blocks" | "transactions", string>>;

/** A real bitcoind on regtest, which notifies lnd through ZeroMQ. */
export class RealBitcoind implements Chain {
  readonly lndFlags: string[];
  readonly #addresses: Addresses;
  readonly #flags: readonly string[];
  #process: TestProcess | undefined;

  private constructor(folder: string, addresses: Addresses, source?: RealBitcoind) {
    const { rpc, peer, blocks, transactions } = addresses;
    const shared = [
      ...["rpcuser=lab", `zmqpubrawblock=tcp://${blocks}`, `zmqpubrawtx=tcp://${transactions}`],
    ];
    this.#addresses = addresses;
    this.#flags = [
      ...[`datadir=${folder}`, "regtest", "txindex", "disablewallet", "acceptnonstdtxn", ...shared],
      ...["rpcpassword=lab", `rpcbind=${rpc}`, "rpcallowip=127.0.0.1", `bind=${peer}`],
      // A trusted peer gets new transactions without a delay.
      ...["listen", "whitelist=127.0.0.1", "listenonion=0", "natpmp=0", "dnsseed=0"],
      `connect=${source ? source.#addresses.peer : 0}`,
    ].map((flag) => `-${flag}`);
    this.lndFlags = [
      "--bitcoin.node=bitcoind",
      ...[`rpchost=${rpc}`, "rpcpass=lab", ...shared].map((flag) => `--bitcoind.${flag}`),
    ];
  }

  /** Starts a bitcoind that follows the chain of `source`, or that has no peer. */
  static async start(
    folder: string,
    source?: RealBitcoind,
    flags: readonly string[] = [],
  ): Promise<RealBitcoind> {
    mkdirSync(folder);
    const take = async () => `127.0.0.1:${await freePort()}`;
    const [rpc, peer, blocks, transactions] = [
      await take(),
      await take(),
      await take(),
      await take(),
    ];
    const bitcoind = new RealBitcoind(folder, { rpc, peer, blocks, transactions }, source);
    await bitcoind.launch(flags);
    return bitcoind;
  }

  get url(): string {
    return `http://${this.#addresses.rpc}`;
  }

  /** Starts the process with the chain that it had, and waits until it accepts calls. `flags` override its own. */
  async launch(flags: readonly string[] = []): Promise<void> {
    this.#process = new TestProcess([programs.bitcoind, ...this.#flags, ...flags]);
    await retry("bitcoind", () => this.call("getbestblockhash"));
  }

  async stop(): Promise<void> {
    await this.#process?.kill("SIGTERM");
  }

  /** Calls a method. It also has btcd's `generate`. */
  readonly call = async (method: string, ...params: readonly unknown[]): Promise<Json> => {
    if (method === "generate") return this.call("generatetoaddress", ...params, miningAddress);
    const response = await fetch(this.url, {
      method: "POST",
      headers: { authorization: `Basic ${btoa("lab:lab")}` },
      body: JSON.stringify({ id: 1, method, params }),
    });
    const { result, error }: Json = await response.json();
    assert.equal(error, null);
    return result;
  };

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#process?.kill("SIGKILL");
  }
}
