import type { Clock } from "@leaderlab/clock";
import type { ProgramLink } from "@leaderlab/cluster-core";
import type { ActiveFault, ClusterLink } from "@leaderlab/cluster-faults";
import { ProcessGroup, type ProcessInfo, SpawnError, stillExists } from "@leaderlab/processes";
import { findFreePort } from "@leaderlab/rpc/ports";
import type { CopyEvent, EtcdVersion } from "../model/copy-event.ts";
import { RaceError } from "../model/race-error.ts";
import { classifyLine, matches, type WorkMarkers } from "../model/work-lines.ts";
import type { Copy, ExitStatus, LinkTraffic, Undo } from "../schedule/harness.ts";
import type { RaceRecord } from "../schedule/race-record.ts";
import { type LockServer, unavailable } from "./lock-server.ts";
import { findExtraPorts, type PlaceholderValues } from "./placeholders.ts";
import { listTexts, type RacedProgram, renderProgram } from "./raced-program.ts";

export interface ProgramCopyOptions {
  readonly name: string;
  readonly program: RacedProgram;
  readonly server: LockServer;
  readonly link: ProgramLink;
  readonly record: RaceRecord;
  readonly clock: Clock;
  /** The value of LAB_WORK. */
  readonly workUrl: string;
  /** The value of `{folder}`. */
  readonly folder: string;
  /** The lines that are recorded as work events, if any. */
  readonly lines: WorkMarkers | undefined;
  onLine(line: string): void;
}

/** A line of stdout or stderr, with the time and etcd's version when it was read. */
export interface OutputLine {
  readonly text: string;
  readonly atMs: number;
  readonly etcd: EtcdVersion;
}

/**
 * Limits on the buffered output. When either is reached, the oldest 1/`dropDivisor` of the lines is
 * dropped, which leaves 10,000 of 11,000 lines.
 */
const maxLines = 11_000;
const maxCharacters = 16 * 1024 * 1024;
const dropDivisor = 11;

const slowLinkLatency = { latencyMs: 100, jitterMs: 100 };

/** Converts a line to the work event that it announces, if any. */
export function toWorkEvent(
  copy: string,
  { text, atMs, etcd }: OutputLine,
  markers: WorkMarkers,
): CopyEvent | undefined {
  const kind = classifyLine(text, markers);
  if (kind === undefined) return undefined;
  return kind === "begins" ? { kind, copy, atMs, etcd } : { kind, copy, atMs };
}

/** A copy that is a real process, connected to the server over real sockets. */
export class ProgramCopy implements Copy {
  readonly name: string;
  isFrozen = false;
  /** Whether `kill` or `terminate` was called since the last start. */
  stopRequested = false;
  failures = 0;
  /** The status of its latest exit, or undefined if it has not exited yet. */
  lastExit: ExitStatus | undefined;
  readonly lines: OutputLine[] = [];
  /** The number of lines dropped from the start of `lines`. */
  droppedLines = 0;
  /**
   * Detached descendants of the copy's earlier processes. They have been killed, but may not be
   * gone yet.
   */
  orphans: readonly ProcessInfo[] = [];
  readonly #options: ProgramCopyOptions;
  readonly #listeners = new Set<() => void>();
  /** The ports by placeholder name. One changes on a restart only if something else has taken it. */
  readonly #ports = new Map<string, number>();
  #characterCount = 0;
  #starting: Promise<void> | undefined;
  #process: ProcessGroup | undefined;
  #partition: Promise<ActiveFault> | undefined;

  constructor(options: ProgramCopyOptions) {
    this.#options = options;
    this.name = options.name;
  }

  /** The copy's value of PORT and `{port}`, or 0 before its first start. */
  get port(): number {
    return this.#ports.get("port") ?? 0;
  }

  /** The copy's link, with a method for each kind of link fault. */
  get link(): ClusterLink {
    const { server } = this.#options;
    return server.link(this.name, server.name);
  }

  /** Stays true after an exit until the last line has been read. */
  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  /** Whether the copy is partitioned from the server. */
  get isCut(): boolean {
    return this.#partition !== undefined;
  }

  get traffic(): LinkTraffic {
    return this.#options.link.stats();
  }

  async start(): Promise<void> {
    if (this.isRunning) return;
    this.#starting ??= this.#spawn().finally(() => {
      this.#starting = undefined;
    });
    await this.#starting;
  }

  kill(): Promise<void> {
    return this.#stop("SIGKILL");
  }

  async terminate(graceMs = 30_000): Promise<void> {
    this.wake();
    const timer = this.#options.clock.setTimer(graceMs, () => this.#process?.signal("SIGKILL"));
    await this.#stop("SIGTERM");
    timer.cancel();
  }

  freeze(): void {
    if (this.#process === undefined || this.isFrozen) return;
    this.isFrozen = true;
    this.#options.record.add(this.name, { kind: "frozen" });
    this.#process.signal("SIGSTOP");
  }

  wake(): void {
    if (!this.isFrozen) return;
    this.isFrozen = false;
    this.#process?.signal("SIGCONT");
    this.#options.record.add(this.name, { kind: "woken" });
  }

  async cut(): Promise<void> {
    if (this.isCut) return;
    this.#partition = this.link.partition();
    this.#options.record.add(this.name, { kind: "isolated" });
    await this.#partition;
  }

  async heal(): Promise<void> {
    const partition = this.#partition;
    if (partition === undefined) return;
    this.#partition = undefined;
    await (await partition).undo();
    this.#options.record.add(this.name, { kind: "connected" });
  }

  async slowDown(): Promise<Undo> {
    const fault = await this.link.latency(slowLinkLatency);
    return () => fault.undo();
  }

  async resetConnections(): Promise<Undo> {
    const fault = await this.link.reset();
    return () => fault.undo();
  }

  resetRequests(onReset: () => void): Undo {
    const openJudge = () => {
      let hasRequest = false;
      return ({ direction, byteLength }: { direction: string; byteLength: number }) => {
        hasRequest ||= direction === "toServer" && byteLength > 0;
        if (direction === "toServer" || !hasRequest) return "pass";
        onReset();
        return "reset";
      };
    };
    const undo = this.#options.link.addToxic({ openJudge }, "both");
    return async () => undo();
  }

  async halfOpen(): Promise<Undo> {
    const fault = await this.#options.server.fault({ kind: "halfOpen", link: this.link.name });
    return () => fault.undo();
  }

  async failRequests(): Promise<Undo> {
    const undo = await this.#options.link.addRpcFault(unavailable);
    return async () => undo();
  }

  async delay(direction: "toServer" | "toClient", latencyMs: number): Promise<Undo> {
    const fault = await this.link.latency({ direction, latencyMs: Math.round(latencyMs) });
    return () => fault.undo();
  }

  /** Returns how long its process has waited for a processor since the previous call, in milliseconds. */
  takeCpuWaitMs(): number {
    return this.#process?.takeCpuWaitMs() ?? 0;
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Returns the index of the first matching line at or after `from`. Indexes count dropped lines too. */
  findLine(pattern: string | RegExp, from: number): number | undefined {
    const start = Math.max(from, this.droppedLines);
    const offset = this.lines
      .slice(start - this.droppedLines)
      .findIndex(({ text }) => matches(text, pattern));
    return offset < 0 ? undefined : start + offset;
  }

  async #spawn(): Promise<void> {
    const { program, record, server, folder } = this.#options;
    this.stopRequested = false;
    for (const name of ["port", ...findExtraPorts(listTexts(program))])
      this.#ports.set(name, await findFreePort({ preferred: this.#ports.get(name) }));
    const values = this.#placeholderValues();
    const { command, env } = renderProgram(program, values, folder);
    // Lines that are read after the exit get the exit's timestamp, so that a dead copy never appears to work.
    let exitMs: number | undefined;
    this.#process = await ProcessGroup.start({
      command,
      env: {
        ...process.env,
        // Lines must arrive when they are printed, not when a buffer is full.
        PYTHONUNBUFFERED: "1",
        [server.name === "etcd" ? "ETCD_ENDPOINTS" : "LAB_BACKEND"]: values.get(server.name),
        LAB_WORK: values.get("work"),
        LAB_NAME: this.name,
        PORT: String(this.port),
        ...env,
      },
      onLine: (text) => this.#addLine(text, exitMs ?? record.nowMs),
      onExit: () => {
        exitMs = record.nowMs;
      },
      onEnd: (exitStatus) => {
        this.orphans = [...this.orphans, ...(this.#process?.detached ?? [])].filter(stillExists);
        this.#process = undefined;
        this.lastExit = exitStatus;
        this.isFrozen = false;
        if (!this.stopRequested && exitStatus.code !== 0) this.failures += 1;
        record.add(this.name, { kind: "ended" }, exitMs);
        this.#notify();
      },
    }).catch((error) => {
      throw error instanceof SpawnError ? new RaceError(error.message) : error;
    });
    record.add(this.name, { kind: "started" });
  }

  async #stop(signal: NodeJS.Signals): Promise<void> {
    if (this.#starting !== undefined) await this.#starting.catch(() => {});
    this.stopRequested = true;
    if (this.#process === undefined) return;
    this.#process.signal(signal);
    await new Promise<void>((resolve) => {
      const unsubscribe = this.onChange(() => {
        if (this.isRunning) return;
        unsubscribe();
        resolve();
      });
    });
  }

  #addLine(text: string, atMs: number): void {
    const { record, lines: markers, server, onLine } = this.#options;
    const line = { text, atMs, etcd: server.readVersion() };
    const event = markers && toWorkEvent(this.name, line, markers);
    if (event !== undefined) record.add(this.name, event, atMs);
    onLine(text);
    this.lines.push(line);
    this.#characterCount += text.length;
    if (this.lines.length >= maxLines || this.#characterCount > maxCharacters) {
      const dropped = this.lines.splice(0, Math.ceil(this.lines.length / dropDivisor));
      this.droppedLines += dropped.length;
      for (const old of dropped) this.#characterCount -= old.text.length;
    }
    this.#notify();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }

  #placeholderValues(): PlaceholderValues {
    const { link, workUrl, folder, server } = this.#options;
    const [first = ""] = link.endpoints;
    const [host = "", port = ""] = first.split(":");
    return new Map([
      [server.name, link.endpoints.join(",")],
      [`${server.name}-host`, host],
      [`${server.name}-port`, port],
      ["work", workUrl],
      ["name", this.name],
      ["folder", folder],
      ...[...this.#ports].map(([name, number]) => [name, String(number)] as const),
    ]);
  }
}
