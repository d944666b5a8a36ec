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
export function listChildren(pid: number): number[] {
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
  constructor(id: string, command: readonly string[], env: Readonly<Record<string, string>>) {
    super(["bash", watchdogScript, ...command], {
      name: id,
      env: { PATH: pathWithEtcdctl, WATCHDOG_ID: id, ...env },
    });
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
