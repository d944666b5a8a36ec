import assert from "node:assert/strict";
import { join } from "node:path";
import type { Launcher } from "@leaderlab/real-lnd/programs";
import { runToEnd } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import { createLauncher, type LndRun, launchLnd } from "./launcher.ts";
import { LndClient, writePasswordFile } from "./lnd-client.ts";
import { programs } from "./programs.ts";
import type { Json } from "./request-json.ts";
import { waitFor } from "./wait-for.ts";

/** A single real lnd that also runs a watchtower. */
export class LndPeer extends LndClient implements AsyncDisposable {
  /** The folder with its `tls.cert` and `tls.key`. */
  readonly lndDir: string;
  readonly #flags: readonly string[];
  readonly #launcher: Launcher;
  #process: LndRun | undefined;

  private constructor(folder: string, flags: readonly string[]) {
    super(folder);
    this.lndDir = join(folder, "lnd");
    this.#launcher = createLauncher(folder);
    this.#flags = [...writePasswordFile(folder), ...flags];
  }

  /** Starts lnd, and creates its wallet. */
  static async start(folder: string, flags: readonly string[]): Promise<LndPeer> {
    const peer = new LndPeer(folder, flags);
    await peer.launch();
    await peer.createWallet();
    return peer;
  }

  /** Starts lnd on new ports, with the data that it had, and with `flags` after its own. */
  async launch(flags: readonly string[] = []): Promise<void> {
    const allFlags = [
      ...["--watchtower.active", `--watchtower.listen=127.0.0.1:${await freePort()}`],
      // Otherwise it would avoid its only route after an interrupted payment.
      "--routerrpc.apriori.penaltyhalflife=1ms",
      ...[...(await this.listFlags("lnd")), ...this.#flags, ...flags],
    ];
    this.#process = await launchLnd(this.#launcher, { name: "lnd", ...this.addresses }, allFlags);
  }

  /** The current or most recent process. */
  get process(): LndRun {
    return this.#process ?? assert.fail("lnd has not been started.");
  }

  awaitActive(): Promise<void> {
    return this.awaitServing(this.process);
  }

  /** Sends a signal, and waits for lnd to exit. */
  async kill(signal: NodeJS.Signals): Promise<void> {
    await this.#process?.kill(signal);
  }

  /** Runs lncli for at most 20 s, and returns its output. */
  async runLncli(args: readonly string[]): Promise<string> {
    const flags = [`--lnddir=${this.lndDir}`, "--network=regtest", ...this.lncliFlags];
    return (await runToEnd(["timeout", "20", programs.lncli, ...flags, ...args])).output;
  }

  setFrozen(isFrozen: boolean): void {
    void this.kill(isFrozen ? "SIGSTOP" : "SIGCONT");
  }

  /** Becomes the watchtower of `client`. */
  async watchOver(client: LndClient): Promise<void> {
    const pubkey = await this.read("/v2/watchtower/server", "pubkey");
    const [address] = await this.read("/v2/watchtower/server", "listeners");
    await client.call("/v2/watchtower/client", { pubkey, address });
  }

  /** Names its only channel in its invoices. lnd does that by itself only if the peer is public. */
  async routeThroughItsPeer(): Promise<void> {
    const channel = await waitFor("the channel", async () =>
      (await this.read("/v1/channels", "channels")).find(({ active }: Json) => active),
    );
    const policy = { fee_base_msat: 1000, fee_proportional_millionths: 1, cltv_expiry_delta: 80 };
    const hop = { node_id: channel.remote_pubkey, chan_id: channel.chan_id, ...policy };
    this.routeHints = [{ hop_hints: [hop] }];
  }

  /** Counts the payments that it has made or received. */
  async countSettled(): Promise<number> {
    const received = (await this.listInvoices()).filter(({ state }) => state === "SETTLED");
    const sent = (await this.listPayments()).filter(({ status }) => status === "SUCCEEDED");
    return received.length + sent.length;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#launcher.close();
  }
}
