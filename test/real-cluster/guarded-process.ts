import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { TestProcess } from "../harness/child-process.ts";
import { parts } from "../harness/required-part.ts";

/** The watchdog under test. Default: the one that ships. */
export const watchdogScript =
  process.env["LEADERLAB_WATCHDOG"] ??
  fileURLToPath(new URL("../../examples/cluster/watchdog.sh", import.meta.url));

export const pathWithEtcdctl = [dirname(parts.etcdctl.program), process.env["PATH"]].join(":");

/** Lists a process's children, oldest first. */
function listChildren(pid: number): number[] {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/g) ?? [];
    return children.map(Number);
  } catch {
    return []; // It has just exited.
  }
}

/** Lists a process's descendants in depth-first order. */
export function listDescendants(pid: number): number[] {
  return listChildren(pid).flatMap((child) => [child, ...listDescendants(child)]);
}

/** A command under the watchdog. */
export class GuardedProcess extends TestProcess {
  readonly script: string;

  constructor(
    id: string,
    command: readonly string[],
    env: Readonly<Record<string, string>>,
    script = watchdogScript,
  ) {
    super(["bash", script, ...command], {
      name: id,
      env: { PATH: pathWithEtcdctl, WATCHDOG_ID: id, ...env },
    });
    this.script = script;
  }

  /** Returns the process IDs of lnd and the guard, which are the script's last two children. */
  findChildren(): { lnd: number; guard: number } {
    const [guard = assert.fail(), lnd = assert.fail()] = listChildren(this.pid).reverse();
    return { lnd, guard };
  }

  /** Kills the script, its guard and lnd, and lets none of them react. */
  async killAll(): Promise<void> {
    const { lnd, guard } = this.findChildren();
    for (const signal of ["SIGSTOP", "SIGKILL"])
      for (const pid of [this.pid, -guard, lnd]) process.kill(pid, signal);
    await this.ended;
  }

  /** The reason that the watchdog has logged for a kill, if any. */
  get killReason(): string | undefined {
    return /^watchdog: killed lnd: (.*)/m.exec(this.output)?.[1];
  }

  /** Waits until the watchdog has found the command's election key. */
  async awaitKey(): Promise<{ key: string; lease: string }> {
    const key = (await this.line(/^watchdog: following /)).split(" ").at(-1) ?? "";
    return { key, lease: basename(key) };
  }
}
