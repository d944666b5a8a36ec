import type { Clock } from "@leaderlab/clock";
import type { ActiveFault, Cluster, ProgramLink } from "@leaderlab/cluster";
import type { CopyEvent, EtcdVersion } from "../model/copy-event.ts";
import { classifyLine, type LineSign, matches } from "../model/work-lines.ts";
import type { Copy, ExitStatus, LinkTraffic, Undo } from "../schedule/harness.ts";
import type { RaceRecord } from "../schedule/race-record.ts";
import { findFreePort } from "./free-port.ts";
import { expandPlaceholders, type PlaceholderValues } from "./placeholders.ts";
import { ProcessGroup } from "./process-group.ts";
import { type ProcessInfo, stillExists } from "./process-tree.ts";

/** The program under test. */
export interface RacedProgram {
  /** The program and its arguments, which can contain `placeholders`. */
  readonly command: readonly string[];
  /** Extra environment variables, which can contain the same placeholders. */
  readonly env?: Readonly<Record<string, string>>;
}

export interface ProgramCopyOptions {
  readonly name: string;
  readonly program: RacedProgram;
  readonly cluster: Cluster;
  readonly link: ProgramLink;
  readonly record: RaceRecord;
  readonly clock: Clock;
  /** The value of LAB_WORK. */
  readonly workUrl: string;
  /** The value of `{folder}`. */
  readonly folder: string;
  /** The lines that are recorded as work events, if any. */
  readonly lines: LineSign | undefined;
  getEtcdVersion(): EtcdVersion;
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
  markers: LineSign,
): CopyEvent | undefined {
  const kind = classifyLine(text, markers);
  if (kind === undefined) return undefined;
  return kind === "begins" ? { kind, copy, atMs, etcd } : { kind, copy, atMs };
}

/** A copy that is a real process, connected to etcd over real sockets. */
export class ProgramCopy implements Copy {
  readonly name: string;
  /**
   * The copy's value of PORT and `{port}`. It changes on a restart only if something else has taken
   * the port.
   */
  port = 0;
  isFrozen = false;
  /** Whether `kill` or `terminate` was called since the last start. */
  wasAsked = false;
  failures = 0;
  /** The status of its latest exit, or undefined if it has not exited yet. */
  lastEnd: ExitStatus | undefined;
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
  #characterCount = 0;
  #starting: Promise<void> | undefined;
  #process: ProcessGroup | undefined;
  #partition: Promise<ActiveFault> | undefined;

  constructor(options: ProgramCopyOptions) {
    this.#options = options;
    this.name = options.name;
  }

  /** Stays true after an exit until the last line has been read. */
  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  /** Whether the copy is partitioned from etcd. */
  get isCut(): boolean {
    return this.#partition !== undefined;
  }

  get traffic(): LinkTraffic {
    const stats = this.#options.link.stats?.();
    if (stats === undefined) throw new Error(`the link of ${this.name} has no traffic counters`);
    return stats;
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
    this.#process.signal("SIGSTOP");
    this.#options.record.add(this.name, { kind: "frozen" });
  }

  wake(): void {
    if (!this.isFrozen) return;
    this.isFrozen = false;
    this.#process?.signal("SIGCONT");
    this.#options.record.add(this.name, { kind: "woken" });
  }

  async cut(): Promise<void> {
    if (this.isCut) return;
    this.#partition = this.#link.blackhole();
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
    const fault = await this.#link.latency(slowLinkLatency);
    return () => fault.undo();
  }

  async resetConnections(): Promise<Undo> {
    const fault = await this.#link.reset();
    return () => fault.undo();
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

  get #link() {
    return this.#options.cluster.link(this.name, "etcd");
  }

  async #spawn(): Promise<void> {
    const { program, record } = this.#options;
    this.wasAsked = false;
    this.port = await findFreePort(this.port).catch(() => findFreePort());
    const values = this.#placeholderValues();
    const env = Object.entries(program.env ?? {}).map(([name, text]) => [
      name,
      expandPlaceholders(text, values),
    ]);
    // Lines that are read after the exit get the exit's timestamp, so that a dead copy never appears to work.
    let exitMs: number | undefined;
    this.#process = await ProcessGroup.start({
      command: program.command.map((word) => expandPlaceholders(word, values)),
      env: {
        ...process.env,
        // Lines must arrive when they are printed, not when a buffer is full.
        PYTHONUNBUFFERED: "1",
        ETCD_ENDPOINTS: values.etcd,
        LAB_WORK: values.work,
        LAB_NAME: values.name,
        PORT: values.port,
        ...Object.fromEntries(env),
      },
      onLine: (text) => this.#addLine(text, exitMs ?? record.nowMs),
      onExit: () => {
        exitMs = record.nowMs;
      },
      onEnd: (exitStatus) => {
        this.orphans = [...this.orphans, ...(this.#process?.detached ?? [])].filter(stillExists);
        this.#process = undefined;
        this.lastEnd = exitStatus;
        this.isFrozen = false;
        if (!this.wasAsked && exitStatus.code !== 0) this.failures += 1;
        record.add(this.name, { kind: "ended" }, exitMs);
        this.#notify();
      },
    });
    record.add(this.name, { kind: "started" });
  }

  async #stop(signal: NodeJS.Signals): Promise<void> {
    if (this.#starting !== undefined) await this.#starting.catch(() => {});
    this.wasAsked = true;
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
    const { record, lines: markers, getEtcdVersion, onLine } = this.#options;
    const line = { text, atMs, etcd: getEtcdVersion() };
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
    const { link, workUrl, folder } = this.#options;
    const [first = ""] = link.endpoints;
    const [host = "", port = ""] = first.split(":");
    return {
      etcd: link.endpoints.join(","),
      "etcd-host": host,
      "etcd-port": port,
      work: workUrl,
      name: this.name,
      port: String(this.port),
      folder,
    };
  }
}
