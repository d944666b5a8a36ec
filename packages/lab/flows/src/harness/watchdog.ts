import type { ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { startWatchdog } from "@leaderlab/processes";

/**
 * Kills the app and removes the lab's folder if this process dies first. No signal handler can do
 * that in Jest, whose sandbox hides signals, or in Vitest, which kills its workers.
 */
export class Watchdog {
  readonly #process: ChildProcess;
  readonly #children = new Set<number>();

  constructor(folder: string) {
    this.#process = startWatchdog({ folder });
  }

  /** Calls `start`, and watches the processes that are spawned until it has returned. */
  async adoptChildrenOf(start: () => unknown): Promise<unknown> {
    const onChild = (message: unknown) => {
      const child = (message as { process: ChildProcess }).process;
      child.once("spawn", () => this.#adopt(child));
    };
    subscribe("child_process", onChild);
    try {
      return await start();
    } finally {
      unsubscribe("child_process", onChild);
    }
  }

  dismiss(): void {
    this.#process.kill("SIGKILL");
  }

  #adopt(child: ChildProcess): void {
    const { pid } = child;
    if (pid === undefined) return;
    this.#children.add(pid);
    this.#sendChildren();
    child.once("exit", () => {
      this.#children.delete(pid);
      this.#sendChildren();
    });
  }

  /** A child that was spawned with `detached` leads a group, whose ID is its own. */
  #sendChildren(): void {
    const ids = [...this.#children].flatMap((pid) => [-pid, pid]);
    this.#process.stdin?.write(`${ids.join(" ")}\n`);
  }
}
