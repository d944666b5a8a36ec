import { withTimeout } from "@leaderlab/clock";
import { listOutages, listTerms } from "./history.ts";
import { type Command, warn } from "./model.ts";
import type { Observer } from "./observer.ts";

/** How long a stop command may go on after its round has ended. It may be about to undo its fault. */
const stopGraceMs = 60_000;

/** Runs the operator's commands for one node: the stop, and then the restore, at most once each. */
export class RoundCommands {
  /** Undefined until the stop command has exited. */
  stopResult: { readonly exitedMs: number; readonly failure: string | undefined } | undefined;
  /** When the stop command started. */
  startMs = 0;
  readonly #observer: Observer;
  readonly #node: string;
  readonly #stopController = new AbortController();
  #stopping: Promise<void> | undefined;
  #restoring: Promise<void> | undefined;

  constructor(observer: Observer, node: string) {
    this.#observer = observer;
    this.#node = node;
  }

  get hasStopped(): boolean {
    return this.#stopping !== undefined;
  }

  /** What is left of the timeout, which begins with the stop command. */
  get remainingMs(): number {
    const { clock, timeoutMs } = this.#observer.options;
    return Math.max(0, this.startMs + timeoutMs - clock.now());
  }

  stop(): void {
    const { deployment, options } = this.#observer;
    options.onProgress(`Stopping ${this.#node}`);
    this.startMs = options.clock.now();
    const command = deployment.stop as Command;
    this.#stopping = command(this.#node, this.#stopController.signal).then((failure) => {
      this.stopResult = { exitedMs: options.clock.now(), failure };
    });
  }

  /** Ends the stop command first, because it could undo the restore. Does nothing without a stop. */
  restore(): Promise<void> {
    if (this.#stopping === undefined) return Promise.resolve();
    this.#restoring ??= this.#endStop(this.#stopping)
      .then(() => this.#awaitShutdown())
      .then(() => this.#runRestore());
    return this.#restoring;
  }

  async #endStop(stopping: Promise<void>): Promise<void> {
    if (this.stopResult !== undefined) return;
    const { clock, onProgress } = this.#observer.options;
    onProgress("Waiting for --stop to exit");
    const graceMs = this.#hasEffect() ? stopGraceMs : Math.min(stopGraceMs, this.remainingMs);
    await withTimeout(clock, graceMs, stopping).catch(() => {
      this.#stopController.abort();
      this.#warn("--stop did not exit, and was killed");
    });
  }

  /** A command that only sends a signal returns before lnd exits, and a restore would then do nothing. */
  async #awaitShutdown(): Promise<void> {
    const { clock, onProgress } = this.#observer.options;
    const hasEffect = () => this.#hasEffect();
    if (this.stopResult === undefined || this.stopResult.failure !== undefined || hasEffect())
      return;
    const graceMs = this.stopResult.exitedMs + stopGraceMs - clock.now();
    if (graceMs <= 0) return;
    if (this.remainingMs > 0) onProgress(`Waiting for ${this.#node} to exit`);
    if (!(await this.#observer.waitFor(hasEffect, Math.min(graceMs, this.remainingMs), undefined)))
      this.#warn("--stop has had no effect yet, so check that it stays up");
  }

  /** Whether any node has changed its state or had an outage. */
  #hasEffect(): boolean {
    const { nodes } = this.#observer;
    return (
      listTerms(nodes).some(({ hasRestarted }, index) => hasRestarted || index > 0) ||
      nodes.some((node) => listOutages(node.since(this.startMs)).length > 0)
    );
  }

  async #runRestore(): Promise<void> {
    const { deployment, options } = this.#observer;
    if (deployment.restore === undefined) return;
    options.onProgress(`Restoring ${this.#node}`);
    const terms = listTerms(this.#observer.nodes);
    const hasRestarted = terms.find(({ node }) => node.name === this.#node)?.hasRestarted;
    const controller = new AbortController();
    const restoring = deployment.restore(this.#node, controller.signal);
    const failure = await withTimeout(options.clock, options.timeoutMs, restoring).catch(() => {
      controller.abort();
      return "did not exit, and was killed";
    });
    if (failure === undefined) return;
    this.#warn(`--restore ${failure}${hasRestarted ? ", but the node had already restarted" : ""}`);
  }

  #warn(text: string): void {
    this.#observer.options.onFinding(warn("restore", `for ${this.#node}, ${text}`));
  }
}
