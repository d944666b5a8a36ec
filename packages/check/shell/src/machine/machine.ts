import type { ProgramResult, SimulatedNode } from "@leaderlab/check-held-nodes";
import {
  isLoopback,
  isWrongPort,
  type ListeningPorts,
  type PortMismatch,
  type SimpleCommand,
  unknownOutput,
} from "@leaderlab/check-model";
import { VirtualTime } from "./virtual-time.ts";

/** The node that a script runs against. `connects` is asynchronous in a worker thread. */
export interface ScriptTarget extends Omit<SimulatedNode, "connects"> {
  connects(port: number): boolean | Promise<boolean>;
}

/** What a script does with a command's result. */
export interface CommandUse {
  /** Whether its exit code is tested, or becomes the script's. */
  readonly isTested: boolean;
  /** Whether its output goes to another command, a variable or an argument. */
  readonly isRead: boolean;
}

export interface ProgramRun {
  readonly name: string;
  readonly args: readonly string[];
  readonly atMs: number;
  readonly endMs: number;
  /** When it would have ended by itself. This is after `endMs` if a `timeout` killed it. */
  readonly dueMs: number;
  readonly exitCode: number;
  /** The first line of its standard error if it failed, even if the script discards that. */
  readonly error?: string;
  /** The command that made the call. Undefined if it is in a nested script. */
  readonly command: SimpleCommand | undefined;
}

export interface MachineOptions {
  readonly node: ScriptTarget;
  /** Number of spaces after a colon in lncli's output. */
  readonly spaces: 1 | 2;
  readonly unknownProgramsSucceed: boolean;
  /** Whether the script mentions lnd, so that a bare port is taken to be lnd's. */
  readonly isAboutLnd: boolean;
  /** Whether the script runs as an entrypoint. The output of unknown programs is then marked as unknown. */
  readonly isStartup?: boolean;
  /** The ports that are open on localhost. Default: any port that a script uses for lnd is right. */
  readonly listening?: ListeningPorts | undefined;
}

/** The state of one script run: its node, its clock, and the unknown programs that it has called. */
export class Machine {
  readonly node: ScriptTarget;
  readonly spaces: 1 | 2;
  readonly isAboutLnd: boolean;
  readonly listening: ListeningPorts | undefined;
  missedPort: PortMismatch | undefined;
  /** The clock. It is swapped while a background job runs. */
  time = new VirtualTime();
  /** When the last background job finishes, on the script's clock. Infinity if one never does. */
  jobsEndMs = 0;
  queriedLnd = false;
  usedLncliOutput = false;
  /** Unknown programs and servers whose exit code was tested, each with the command that called it. */
  readonly unknown = new Map<string, SimpleCommand | undefined>();
  /** Unknown programs and servers whose output was used. */
  readonly unknownOutputs = new Map<string, SimpleCommand | undefined>();
  /** The placeholders that were returned as the output of unknown programs. */
  readonly stubOutputs = new Set<string>();
  command: SimpleCommand | undefined;
  use: CommandUse = { isTested: true, isRead: false };
  /** A multiplier for the next sleep, to account for skipped loop iterations. */
  sleepMultiplier = 1;
  hasReadClock = false;
  readonly #unknownProgramsSucceed: boolean;
  readonly #isStartup: boolean;

  constructor(options: MachineOptions) {
    this.node = options.node;
    this.spaces = options.spaces;
    this.isAboutLnd = options.isAboutLnd;
    this.listening = options.listening;
    this.#unknownProgramsSucceed = options.unknownProgramsSucceed;
    this.#isStartup = options.isStartup === true;
  }

  getPortsAt(host = "localhost"): ListeningPorts | undefined {
    return isLoopback(host) || host === "0.0.0.0" ? this.listening : undefined;
  }

  misses(connection: PortMismatch): boolean {
    const ports = this.getPortsAt(connection.host);
    if (ports === undefined) return false;
    if (!ports.closedOnLoopback?.includes(connection.port) && !isWrongPort(ports, connection))
      return false;
    this.queriedLnd = true;
    this.missedPort ??= connection;
    return true;
  }

  stubUnknown({ name, stdin }: { readonly name: string; readonly stdin: string }): ProgramResult {
    const { isTested, isRead } = this.use;
    if (isTested) this.unknown.set(name, this.command);
    if (isRead) this.unknownOutputs.set(name, this.command);
    const isFailure = isTested && !this.#unknownProgramsSucceed;
    if (this.#isStartup) return { exitCode: 0, stdout: `${unknownOutput(name)}\n`, stderr: "" };
    const stdout = isRead && !isFailure ? stdin || `${name}\n` : "";
    if (stdin === "") this.stubOutputs.add(stdout);
    return { exitCode: Number(isFailure), stdout, stderr: "" };
  }
}
