import { type Clock, formatSeconds } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { Cluster } from "@leaderlab/cluster";
import { checkOptions, type OptionTable } from "@leaderlab/options";
import { type LiveHarness, startLiveHarness } from "./live/live-harness.ts";
import { killAllGroups } from "./live/process-group.ts";
import { type ProgramCopy, toWorkEvent } from "./live/program-copy.ts";
import { isWorkSignal } from "./model/copy-event.ts";
import { RaceError } from "./model/race-error.ts";
import { type LineSign, quoteLastLines, usualLines } from "./model/work-lines.ts";
import { assertNeverTwo } from "./verdict/never-two.ts";

/** Options of `startRace`. */
export interface StartRaceOptions {
  /** The number of etcd members. Default: 1. */
  readonly etcdMembers?: number;
  /** Extra environment variables for the copies. Values can contain `{etcd}`, `{name}`, `{port}` and `{work}`. */
  readonly env?: Readonly<Record<string, string>>;
}

/** Options of `awaitLine`. */
export interface AwaitLineOptions {
  /** The timeout in milliseconds. Default: 30,000. */
  readonly limitMs?: number;
}

/** One copy of a program, with its own link to etcd. */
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
  awaitLine(pattern: string | RegExp, options?: AwaitLineOptions): Promise<string>;
  /** Partitions the copy from etcd. Its connections stay open, but nothing gets through. */
  cut(): Promise<void>;
  /** Ends the partition. */
  heal(): Promise<void>;
  /** Pauses the process with SIGSTOP. */
  freeze(): void;
  /** Resumes the process with SIGCONT. */
  wake(): void;
  /** Sends SIGKILL and waits for the exit. */
  kill(): Promise<void>;
  /** Sends SIGTERM and waits for the exit. After 30 s it sends SIGKILL. */
  terminate(): Promise<void>;
  /** Restarts the process after it has exited. */
  start(): Promise<void>;
}

/** An etcd, and copies of programs that elect a leader through it. */
export interface Race extends AsyncDisposable {
  /** Gives access to other faults, such as `cluster.etcd.stop()` and `cluster.link("copy-1", "etcd").latency(…)`. */
  readonly cluster: Cluster;
  /** A summary of the last successful `neverTwo`, such as `copies: 2, partitions: 1, handovers: 1`. */
  readonly evidence?: string | undefined;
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
   * example, no line matched, only one copy ran, or a partitioned copy never used its link. If the
   * test has not yet started a second copy or a partition, the check is postponed until `stop`. A
   * later call replaces a postponed check.
   */
  neverTwo(begins?: string | RegExp, ends?: string | RegExp): void;
  /** Kills every copy, then stops etcd. Rejects with a RaceError if a postponed `neverTwo` fails. */
  stop(): Promise<void>;
}

const optionTable: OptionTable<StartRaceOptions> = { etcdMembers: true, env: true } as never;
const defaultLineTimeoutMs = 30_000;

/**
 * Starts an etcd in this process, so that a test can run copies of a program against it and inject faults by hand.
 *
 * @example
 * await using race = await startRace();
 * const first = await race.run("./worker");
 * await first.awaitLine("working=true");
 * const second = await race.run("./worker");
 * await first.cut();
 * await second.awaitLine("working=true");
 * race.neverTwo();
 */
export async function startRace(options: StartRaceOptions = {}): Promise<Race> {
  checkOptions("startRace", options, optionTable);
  const clock = createRealClock();
  const { etcdMembers = 1, env = {} } = options;
  if (!process.listeners("exit").includes(killAllGroups)) process.on("exit", killAllGroups);
  const harness = await startLiveHarness({ etcdMembers, clock });
  let evidence: string | undefined;
  let stopped: Promise<void> | undefined;
  let postponedMarkers: LineSign | undefined;
  const close = async () => {
    try {
      if (postponedMarkers !== undefined) evidence = checkNeverTwo(harness, postponedMarkers);
    } finally {
      await harness.close();
    }
  };
  const stop = () => {
    stopped ??= close();
    return stopped;
  };
  return {
    cluster: harness.cluster,
    get evidence() {
      return evidence;
    },
    async run(...command) {
      const copy = await harness.addCopy({ command, env });
      await copy.start();
      return createRaceCopy(copy, clock);
    },
    neverTwo(begins = usualLines.begins, ends = usualLines.ends) {
      const markers = { begins, ends };
      postponedMarkers =
        stopped === undefined && shouldPostponeCheck(harness, markers) ? markers : undefined;
      if (postponedMarkers === undefined) evidence = checkNeverTwo(harness, markers);
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

/** Returns true if the test has only started its first copy and seen it work. */
function shouldPostponeCheck({ copies, record }: LiveHarness, markers: LineSign): boolean {
  const [first] = copies;
  return (
    copies.length === 1 &&
    !record.events.some(({ kind }) => kind === "isolated") &&
    (record.events.some(isWorkSignal) || first?.findLine(markers.begins, 0) !== undefined)
  );
}

function checkNeverTwo({ copies, record }: LiveHarness, markers: LineSign): string {
  const { lags, isTruncated, rejectedReport, nowMs } = record;
  const lineEvents = copies.flatMap(({ name, lines }) =>
    lines.flatMap((line) => toWorkEvent(name, line, markers) ?? []),
  );
  return assertNeverTwo({
    // A copy's last lines have the same timestamp as its exit, and must sort before it.
    events: [...lineEvents, ...record.events],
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

function createRaceCopy(copy: ProgramCopy, clock: Clock): RaceCopy {
  let nextLine = 0;
  return {
    name: copy.name,
    get output() {
      return copy.lines.map(({ text }) => text);
    },
    get isRunning() {
      return copy.isRunning;
    },
    awaitLine: (pattern, { limitMs = defaultLineTimeoutMs } = {}) =>
      new Promise((resolve, reject) => {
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
    cut: () => copy.cut(),
    heal: () => copy.heal(),
    freeze: () => copy.freeze(),
    wake: () => copy.wake(),
    kill: () => copy.kill(),
    terminate: () => copy.terminate(),
    start: () => copy.start(),
  };
}
