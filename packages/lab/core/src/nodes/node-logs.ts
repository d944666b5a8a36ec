import { join } from "node:path";
import type { Clock } from "@leaderlab/clock";
import { keysendOffText } from "@leaderlab/lnd-lightning";
import { createTextLog, type Log } from "@leaderlab/lnd-node";
import type { EndedCall, NodeMonitor } from "@leaderlab/lnd-sim";
import { program, quoteForShell, visibleText } from "@leaderlab/text";
import type { Spelling } from "../messages/lab-message.ts";
import { LogFile } from "./log-file.ts";

const maxLineLength = 2000;
const maxTailLines = 100;

/** Options of `NodeLogs`. */
export interface NodeLogsOptions {
  /** The folder of the log files. */
  readonly folder: string;
  /** The lab's folder as the user wrote it, for the commands in hints. */
  readonly dir: string | undefined;
  readonly clock: Pick<Clock, "unixNow">;
  /** Tells the user a hint or a problem. */
  readonly warn: (message: string) => void;
  readonly spell: Spelling;
}

/** Writes a log file for each node, and tells the user once when a setting makes a call fail. */
export class NodeLogs {
  readonly folder: string;
  readonly #options: NodeLogsOptions;
  readonly #files = new Map<string, LogFile>();
  readonly #tails = new Map<string, readonly string[]>();
  /** The hints so far, by node. There is at most one for each method that lnd has removed. */
  readonly #hints = new Map<string, Set<string>>();

  constructor(options: NodeLogsOptions) {
    this.folder = options.folder;
    this.#options = options;
  }

  get hints(): readonly string[] {
    return [...this.#hints.values()].flatMap((hints) => [...hints]);
  }

  /** Forgets the hints about a node whose settings have changed. */
  clearHints(name: string): void {
    this.#hints.delete(name);
  }

  getPath(name: string): string {
    return join(this.folder, `${name}.log`);
  }

  /** Creates the monitor of a node or peer. `sharesWallet` says whether others can take over from it. */
  createMonitor(name: string, sharesWallet: boolean): NodeMonitor {
    const write = this.#open(name);
    const { spell, dir } = this.#options;
    const describeFix = (labOption: string, nodeFlag: string) => {
      const fix = `To allow it, start the lab with ${labOption}`;
      // set-node would hand over to a node without the setting, and an older standby exits when elected.
      if (sharesWallet) return `${fix}.`;
      const dirFlag = dir === undefined ? "" : ` --dir ${quoteForShell(dir)}`;
      return `${fix}, or run \`${program} set-node ${name} ${nodeFlag}${dirFlag}\`.`;
    };
    return {
      log: (level, subsystem, text) => {
        write(level, subsystem, text);
        if (text !== keysendOffText) return;
        const fix = describeFix(spell("acceptKeysend", true), "--lnd-flag=--accept-keysend");
        this.#hint(
          name,
          `${name} refused a keysend payment, as lnd does by default. ${fix}`,
          write,
        );
      },
      onCall: (call) => {
        write(isFailure(call) ? "ERR" : "INF", "RPCS", formatCall(call));
        const { method, notice, olderVersion } = call;
        if (notice === null || olderVersion === undefined) return;
        const fix = describeFix(spell("lndVersion", olderVersion), `--lnd-version ${olderVersion}`);
        const problem = `a client called ${method}, which ${name} does not have. ${notice.text}`;
        this.#hint(name, `${problem} ${fix}`, write);
      },
    };
  }

  /** Whether a node of this name has been started. */
  has(name: string): boolean {
    return this.#files.has(name);
  }

  /** Returns a node's latest lines, oldest first. */
  tail(name: string): readonly string[] {
    return this.#tails.get(name) ?? [];
  }

  /** Writes a line to a node's log. */
  write(name: string, subsystem: string, text: string): void {
    this.#open(name)("INF", subsystem, text);
  }

  #open(name: string): Log {
    const { clock, warn } = this.#options;
    const file = this.#files.get(name) ?? new LogFile(this.getPath(name), warn);
    this.#files.set(name, file);
    const log = createTextLog((line) => {
      file.write(line);
      this.#tails.set(name, [...this.tail(name).slice(1 - maxTailLines), line.trimEnd()]);
    }, clock);
    return (level, subsystem, text) =>
      log(level, subsystem, visibleText(text.slice(0, maxLineLength)));
  }

  #hint(name: string, text: string, log: Log): void {
    const hints = this.#hints.get(name) ?? new Set();
    if (hints.has(text)) return;
    this.#hints.set(name, hints.add(text));
    log("WRN", "LTND", text);
    this.#options.warn(text);
  }
}

/** A client ends a subscription by canceling it, which is no failure. */
const isFailure = ({ status }: EndedCall) => status !== "OK" && status !== "CANCELLED";

/** Leaves out requests and responses, which can contain preimages and keys. */
function formatCall({ method, transport, status, error, durationMs }: EndedCall): string {
  return `${method} (${transport}, ${durationMs} ms): ${status}${error === null ? "" : `: ${error}`}`;
}
