import { types } from "node:util";
import { type Clock, formatSeconds } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { Cluster } from "@leaderlab/cluster-core";
import type { ClusterLink } from "@leaderlab/cluster-faults";
import { checkOptions, is, type OptionTable, type WithDurations } from "@leaderlab/options";
import { killAllGroups } from "@leaderlab/processes";
import { type LiveHarness, startLiveHarness } from "./live/live-harness.ts";
import { type ProgramCopy, toWorkEvent } from "./live/program-copy.ts";
import type { Template } from "./live/raced-program.ts";
import { isWorkSignal } from "./model/copy-event.ts";
import { RaceError } from "./model/race-error.ts";
import { defaultMarkers, quoteLastLines, type WorkMarkers } from "./model/work-lines.ts";
import { defaultTtlMs } from "./schedule/race-planner.ts";
import { assertNeverTwo } from "./verdict/never-two.ts";
import type { Tolerances } from "./verdict/violations.ts";

/** Options of `startRace`. */
export interface StartRaceOptions {
  /** The number of etcd members. Default: 1. */
  readonly etcdMembers?: number;
  /** Extra environment variables for the copies. Values can contain `{etcd}`, `{name}`, `{port}` and `{work}`. */
  readonly env?: Readonly<Record<string, string>>;
  /**
   * The `HOST:PORT` of a server that holds the lock, such as Redis. Each copy gets its own link to it, in LAB_BACKEND
   * and `{backend}`. Default: an etcd in this process.
   */
  readonly backend?: string;
  /** Config files that are rendered into each copy's `{folder}`. `{template}` is the path of the first one. */
  readonly templates?: readonly Template[];
  /**
   * How long a copy may take to notice that it has lost its lock, after `halfOpen` or an allowed freeze. It is in
   * seconds, or a duration such as "500ms". Default: 3.
   */
  readonly ttl?: number | string;
  /** Accepts a copy that works on for up to `ttl` after `resume`, as client-go's leader does. Default: false. */
  readonly allowFreezeOverlap?: boolean;
}

/** Options of `awaitLine`. */
export interface AwaitLineOptions {
  /** The timeout in milliseconds. Default: 30,000. */
  readonly limitMs?: number;
}

/** One copy of a program, with its own link to the server. */
export interface RaceCopy {
  /** `copy-1`, `copy-2` and so on. */
  readonly name: string;
  /** Its most recent lines of stdout and stderr. */
  readonly output: readonly string[];
  readonly isRunning: boolean;
  /**
   * Waits for a line that contains this text or matches this regular expression, starting after the line that the
   * previous call returned. Rejects with a RaceError on timeout, or if the process exits without printing it.
   */
  awaitLine(pattern: string | RegExp, options?: WithDurations<AwaitLineOptions>): Promise<string>;
  /** Partitions the copy from the server. Its connections stay open, but nothing gets through. */
  partition(): Promise<void>;
  /** Ends the partition, and resets the connections that `halfOpen` has left. */
  heal(): Promise<void>;
  /** Pauses the process with SIGSTOP. */
  pause(): void;
  /** Resumes the process with SIGCONT. */
  resume(): void;
  /** Sends SIGKILL and waits for the exit. */
  kill(): Promise<void>;
  /** Sends SIGTERM and waits for the exit. After 30 s it sends SIGKILL. */
  terminate(): Promise<void>;
  /** Restarts the process after it has exited. */
  start(): Promise<void>;
  /**
   * Closes only the server's side of its open connections, which releases a session lock without notice. With a
   * backend, `neverTwo` then gives the copy `ttl` to stop.
   */
  halfOpen(): Promise<void>;
  /** Its link, for other faults such as `link.latency({ latencyMs: 200 })`. */
  readonly link: ClusterLink;
}

/** Copies of programs that elect a leader through the built-in etcd or a backend. */
export interface Race extends AsyncDisposable {
  /** Gives access to other faults, such as `cluster.etcd.stop()` and `cluster.link("copy-1", "etcd").latency(…)`. Throws if the race has a backend. */
  readonly cluster: Cluster;
  /** A summary of the last successful `neverTwo`, such as `copies: 2, partitions: 1, handovers: 1`. */
  readonly evidence: string | undefined;
  /**
   * Starts another copy. It gets etcd's address in ETCD_ENDPOINTS, and in place of `{etcd}` in its arguments. Rejects
   * with a RaceError if the program does not exist.
   */
  run(program: string, ...args: string[]): Promise<RaceCopy>;
  /**
   * Throws a RaceError if two copies have ever worked at once. A copy counts as working from a line
   * with `begins` (default `working=true`) until a line with `ends` (default `working=false`) or
   * its exit, and whenever it reports to LAB_WORK.
   *
   * It also throws, with a message that starts with `inconclusive:`, if the test could not have shown an overlap: for
   * example, no line matched, only one copy ran, a partitioned copy never used its link, or a copy printed more than
   * is kept (10,000 lines, or 16 MiB). If the test has not yet started a second copy or a partition, the check is
   * postponed until `stop`. A later call replaces a postponed check.
   */
  neverTwo(begins?: string | RegExp, ends?: string | RegExp): void;
  /** Kills every copy, then stops etcd. Rejects with a RaceError if a postponed `neverTwo` fails. */
  stop(): Promise<void>;
}

const optionTable: OptionTable<StartRaceOptions> = {
  etcdMembers: is.number,
  env: is.object,
  backend: is.string,
  templates: is.list(is.object),
  ttl: is.seconds,
  allowFreezeOverlap: is.boolean,
};
const linePattern = is.matching<string | RegExp>(
  "a string or a regular expression",
  // `instanceof` would refuse a regular expression from a test runner's sandbox.
  (value) => typeof value === "string" || types.isRegExp(value),
);
const awaitLineTable: OptionTable<AwaitLineOptions> = { limitMs: is.signedMilliseconds };
const defaultLineTimeoutMs = 30_000;

/**
 * Starts an etcd in this process, so that a test can run copies of a program against it and inject faults by hand.
 *
 * @example
 * await using race = await startRace();
 * const first = await race.run("./worker");
 * await first.awaitLine("working=true");
 * const second = await race.run("./worker");
 * await first.partition();
 * await second.awaitLine("working=true");
 * race.neverTwo();
 */
export async function startRace(given: WithDurations<StartRaceOptions> = {}): Promise<Race> {
  const options = checkOptions("startRace", given, optionTable);
  const clock = createRealClock();
  const { etcdMembers = 1, env = {}, backend, templates, allowFreezeOverlap } = options;
  const ttlMs = options.ttl === undefined ? defaultTtlMs : Number(options.ttl) * 1000;
  const tolerances = { ttlMs, allowFreezeOverlap };
  if (!process.listeners("exit").includes(killAllGroups)) process.on("exit", killAllGroups);
  const harness = await startLiveHarness({ etcdMembers, backend, clock });
  let evidence: string | undefined;
  let stopped: Promise<void> | undefined;
  let postponedMarkers: WorkMarkers | undefined;
  const close = async () => {
    try {
      if (postponedMarkers !== undefined)
        evidence = checkNeverTwo(harness, postponedMarkers, tolerances);
    } finally {
      await harness.close();
    }
  };
  const stop = () => {
    stopped ??= close();
    return stopped;
  };
  return {
    get cluster() {
      return harness.cluster;
    },
    get evidence() {
      return evidence;
    },
    async run(program, ...args) {
      const command = [is.string(program, "run: the program"), ...args.map(toArgument)];
      const copy = await harness.addCopy({ command, env, templates });
      await copy.start();
      return createRaceCopy(copy, harness, clock);
    },
    neverTwo(begins = defaultMarkers.begins, ends = defaultMarkers.ends) {
      const markers = {
        begins: linePattern(begins, "neverTwo: begins"),
        ends: linePattern(ends, "neverTwo: ends"),
      };
      postponedMarkers =
        stopped === undefined && shouldPostponeCheck(harness, markers) ? markers : undefined;
      if (postponedMarkers === undefined) evidence = checkNeverTwo(harness, markers, tolerances);
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

function toArgument(value: unknown): string {
  return typeof value === "number" ? String(value) : is.string(value, "run: each argument");
}

/** Returns true if the test has only started its first copy and seen it work. */
function shouldPostponeCheck({ copies, record }: LiveHarness, markers: WorkMarkers): boolean {
  const [first] = copies;
  return (
    copies.length === 1 &&
    !record.events.some(({ kind }) => kind === "isolated") &&
    (record.events.some(isWorkSignal) || first?.findLine(markers.begins, 0) !== undefined)
  );
}

function checkNeverTwo(
  { copies, record, backend }: LiveHarness,
  markers: WorkMarkers,
  tolerances: Tolerances,
): string {
  const { lags, isTruncated, rejectedReport, nowMs } = record;
  const lineEvents = copies.flatMap(({ name, lines }) =>
    lines.flatMap((line) => toWorkEvent(name, line, markers) ?? []),
  );
  return assertNeverTwo({
    // A copy's last lines have the same timestamp as its exit, and must sort before it.
    events: [...lineEvents, ...record.events],
    ...tolerances,
    backend,
    lags,
    isTruncated,
    rejectedReport,
    nowMs,
    begins: markers.begins,
    copies: copies.map(({ name, isRunning, traffic, droppedLines }) => ({
      name,
      isRunning,
      droppedLines,
      usedLink: traffic.acceptedConnections > 0,
    })),
  });
}

function createRaceCopy(
  copy: ProgramCopy,
  { record, backend }: LiveHarness,
  clock: Clock,
): RaceCopy {
  let nextLine = 0;
  const halfOpenUndos: (() => Promise<void>)[] = [];
  const undoHalfOpen = () => Promise.all(halfOpenUndos.splice(0).map((undo) => undo()));
  return {
    name: copy.name,
    link: copy.link,
    get output() {
      return copy.lines.map(({ text }) => text);
    },
    get isRunning() {
      return copy.isRunning;
    },
    awaitLine: (pattern, options) =>
      new Promise((resolve, reject) => {
        linePattern(pattern, "awaitLine: the pattern");
        const { limitMs = defaultLineTimeoutMs } = checkOptions(
          "awaitLine",
          options,
          awaitLineTable,
        );
        let searchFrom = nextLine;
        const cleanUp = () => {
          timer.cancel();
          unsubscribe();
        };
        const fail = (reason: string) => {
          cleanUp();
          const output =
            copy.lines.length === 0
              ? "it printed nothing"
              : `its last lines:\n${quoteLastLines(copy.lines)}`;
          reject(new RaceError(`${copy.name} ${reason} without printing ${pattern}; ${output}`));
        };
        const search = () => {
          const lineIndex = copy.findLine(pattern, Math.max(searchFrom, nextLine));
          searchFrom = copy.droppedLines + copy.lines.length;
          if (lineIndex !== undefined) {
            cleanUp();
            nextLine = lineIndex + 1;
            resolve(copy.lines[lineIndex - copy.droppedLines]?.text ?? "");
          } else if (!copy.isRunning) fail("exited");
        };
        const timer = clock.setTimer(limitMs, () => fail(`ran for ${formatSeconds(limitMs)}`));
        const unsubscribe = copy.onChange(search);
        search();
      }),
    partition: () => copy.cut(),
    async halfOpen() {
      await undoHalfOpen();
      if (backend !== undefined) record.add(copy.name, { kind: "deposed" });
      halfOpenUndos.push(await copy.halfOpen());
    },
    heal: async () => void (await Promise.all([copy.heal(), undoHalfOpen()])),
    pause: () => copy.freeze(),
    resume: () => copy.wake(),
    kill: () => copy.kill(),
    terminate: () => copy.terminate(),
    start: () => copy.start(),
  };
}
