import { withTimeout } from "@leaderlab/clock";
import { TestProcess } from "../harness/child-process.ts";
import type { Chain } from "./chain.ts";
import { paymentTimeoutMs, type Wallet } from "./lnd-client.ts";
import { programs } from "./programs.ts";
import { clock, retry } from "./wait-for.ts";

/** Drives the program in test/parts/ldk-peer. */
export class LdkPeer extends TestProcess implements Wallet {
  readonly address: string;
  readonly #chain: Chain;
  #height = 0;
  #lastId = 0;
  #payments = 0;

  constructor(port: number, chain: Chain) {
    super([programs.ldkPeer, `${port}`], { input: "open" });
    this.address = `127.0.0.1:${port}`;
    this.#chain = chain;
    void this.ended.then(
      ({ code }) => code === null || console.error(`LDK exited:\n${this.output.slice(-2000)}`),
    );
  }

  /** LDK's reason for each channel that it has closed. */
  get closeReasons(): string[] {
    return this.#readAll("closed").map((reason) => reason.replace(/[0-9a-f]{40,}/g, "_"));
  }

  readKey(): Promise<string> {
    return this.#read("key");
  }

  /** Publishes LDK's transactions, mines `blocks`, and gives LDK the blocks that it lacks. */
  async mine(blocks: number): Promise<void> {
    const chain = this.#chain;
    // A backend rejects a transaction that it has seen before.
    for (const hex of this.#readAll("broadcast"))
      await chain.call("sendrawtransaction", hex).catch(() => {});
    await chain.call("generate", blocks);
    const read = (method: string, ...params: unknown[]) =>
      retry(method, () => chain.call(method, ...params));
    for (const tip = await read("getblockcount"); this.#height < tip;) {
      const hash = await read("getblockhash", ++this.#height);
      this.write(`block ${this.#height} ${await read("getblock", hash, 0)}`);
    }
  }

  createInvoice(): Promise<string | undefined> {
    this.write(`invoice ${++this.#lastId}`);
    return this.#read(`invoice ${this.#lastId}`);
  }

  async pay(invoice: string, timeoutMs = paymentTimeoutMs): Promise<boolean> {
    this.#payments++;
    this.write(`pay ${++this.#lastId} ${invoice}`);
    const status = withTimeout(clock, timeoutMs, this.#read(`payment ${this.#lastId}`));
    return (await status.catch(() => "IN_FLIGHT")) === "SUCCEEDED";
  }

  async countInFlight(): Promise<number> {
    return (
      this.#payments - new Set(this.#readAll("payment").map((line) => parseInt(line, 10))).size
    );
  }

  async #read(label: string): Promise<string> {
    return (await this.line(new RegExp(`^${label} `))).slice(label.length + 1);
  }

  #readAll(label: string): string[] {
    return this.output.match(new RegExp(`(?<=^${label} ).*`, "gm")) ?? [];
  }
}
