import { EventEmitter, once } from "node:events";
import { join } from "node:path";
import type { BitcoindOptions, BitcoindServer } from "@leaderlab/bitcoind";
import type { Random } from "@leaderlab/clock";
import type { LightningNetwork } from "@leaderlab/lnd-lightning";
import { type BitcoindInfo, defaultBitcoind } from "../folder/lab-info.ts";
import { conflict, unavailable } from "../messages/refusals.ts";
import { createFixedRandom } from "../options/fixed-random.ts";
import type { LabSettings } from "../options/lab-settings.ts";
import type { NodeAction } from "./control-node.ts";

/** The name under which commands, routes and `Lab.node` control the lab's bitcoind. */
export const bitcoindName = "bitcoind";

/** Peers stand for other parties, who have their own backends, unless the lab has no other nodes. */
export const usesBitcoind = ({ nodes }: LabSettings, isPeer: boolean) => !isPeer || nodes === 0;

const passwordKey = "password";
/** The methods from which an app can learn that a deposit to its node has confirmed. */
const revealsDeposits = /^(getblock|getrawtransaction|gettransaction|gettxout|listtransactions)$/;

/** A lab's bitcoind: the JSON-RPC server for its chain, and the chain backend of its nodes. */
export class LabBitcoind {
  /** Null until it is served. */
  info: BitcoindInfo | null = null;
  isDown = false;
  outageCount = 0;
  /** Called when it goes down or comes back. */
  onChange: (isDown: boolean) => void = () => {};
  readonly #changes = new EventEmitter().setMaxListeners(0);
  #options: BitcoindOptions | undefined;
  #server: BitcoindServer | undefined;

  get address(): string {
    return new URL(this.info?.url ?? defaultBitcoind.url).host;
  }

  /** Why no block can be mined and your node has no chain, and what to do. Undefined while it runs. */
  get obstacle(): string | undefined {
    return this.isDown ? `${bitcoindName} is stopped (start it)` : undefined;
  }

  /** Throws a CounterpartyError if bitcoind is stopped. `description` completes "cannot …". */
  require(description: string): void {
    if (this.isDown) throw unavailable(`cannot ${description}: ${this.obstacle}`);
  }

  async waitUntil(state: "up" | "down", signal: AbortSignal): Promise<void> {
    if (this.isDown === (state === "down")) return;
    await once(this.#changes, state, { signal }).catch(() => signal.throwIfAborted());
  }

  /** Begins to serve the lab's chain, unless the settings turn that off. `folder` holds the nodes' folders. */
  async serve(
    settings: LabSettings,
    lightning: LightningNetwork,
    random: Random,
    folder: string,
  ): Promise<void> {
    const { bitcoindPort: port, bitcoindAuth, listen: host, seed, isTransient } = settings;
    const { ledger } = lightning;
    if (port === undefined || ledger === undefined || isTransient) return;
    const records = ledger.chain.bitcoindRecords;
    if (!records.has(passwordKey)) {
      const source = createFixedRandom(seed, bitcoindName)?.("password") ?? random;
      records.set(passwordKey, Buffer.from(source.nextBytes(16)).toString("hex"));
    }
    const { user, password } = bitcoindAuth ?? {
      user: defaultBitcoind.user,
      password: String(records.get(passwordKey)),
    };
    const cookiePath = join(folder, bitcoindName, "regtest", ".cookie");
    const cookie = { path: cookiePath, random };
    const onCall = (method: string) => {
      if (!revealsDeposits.test(method)) return;
      for (const { deposits } of lightning.deliveries?.logs.values() ?? [])
        deposits.noteIndirectRead(ledger.chain.tip.height);
    };
    const save = () => lightning.save?.();
    const options = { ledger, host, port, user, password, cookie, save, onCall };
    const { url } = await this.#listen(options);
    // A restart keeps the port, even if it was a free one.
    this.#options = { ...options, port: Number(/\d+$/.exec(url)?.[0]) };
    this.info = { url, user, password, cookiePath };
  }

  /** Applies an action. As for a peer, it is no error to repeat one. */
  async control(action: NodeAction): Promise<void> {
    const options = this.#options;
    if (options === undefined)
      throw conflict(
        (spell) => `this lab has no bitcoind; start it without ${spell("bitcoind", false)}`,
      );
    if (action === "pause" || action === "resume")
      throw conflict(`bitcoind cannot ${action}; stop or start it instead`);
    if (action !== "start") {
      this.#setDown(true);
      await this.close();
    }
    if (!action.endsWith("start") || !this.isDown) return;
    await this.#listen(options).catch((error: Error) => {
      throw conflict(`bitcoind did not start: ${error.message}`, error);
    });
    this.#setDown(false);
  }

  /** Closes the JSON-RPC server, without the nodes noticing. */
  async close(): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    await server?.stop();
  }

  async #listen(options: BitcoindOptions): Promise<BitcoindServer> {
    const { startBitcoind } = await import("@leaderlab/bitcoind");
    this.#server = await startBitcoind(options);
    return this.#server;
  }

  #setDown(isDown: boolean): void {
    if (isDown === this.isDown) return;
    if (isDown) this.outageCount += 1;
    this.isDown = isDown;
    this.onChange(isDown);
    this.#changes.emit(isDown ? "down" : "up");
  }
}
