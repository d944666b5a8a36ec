import { createSeededRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { awaitFirstWork } from "./await-first-work.ts";
import type { RacedProgram } from "./copies/program-copy.ts";
import { restartCopies } from "./copies/restart-copies.ts";
import type { CopyEvent } from "./evidence/copy-event.ts";
import type { LineSign } from "./evidence/line-sign.ts";
import type { Moment } from "./evidence/moments.ts";
import { askForKey, askProgram, watchWork } from "./evidence/watch-work.ts";
import { WorkersNow } from "./evidence/workers-now.ts";
import { drawRound, slowStart } from "./faults/draw-faults.ts";
import { FaultPlayer } from "./faults/fault-player.ts";
import type { PlannedFault, PlayedFault, RaceFaultKind } from "./faults/race-fault.ts";
import { openStage } from "./open-stage.ts";
import type { RaceHooks } from "./race-hooks.ts";

/** How one can see that a copy works. Requests to LAB_WORK always count. */
export interface WorkSign {
  readonly lines?: LineSign | undefined;
  /** It works while this path of its port answers 200. */
  readonly httpPath?: string | undefined;
  /** It works while etcd has this key; `{name}` is its name. */
  readonly key?: string | undefined;
}

/** A race: which program, how many copies, and what happens to them. */
export interface RaceOptions {
  readonly program: RacedProgram;
  readonly copies: number;
  readonly sign: WorkSign;
  /** Decides about the faults. */
  readonly seed: number;
  readonly etcdMembers: number;
  /** Since somebody works for the first time. Default: one round of all faults. */
  readonly durationMs?: number | undefined;
  /** These faults instead of drawn ones. */
  readonly plan?: readonly PlannedFault[] | undefined;
  /** Only these kinds of faults are drawn. Default: all. */
  readonly kinds?: readonly RaceFaultKind[] | undefined;
  /** How long nobody may work while a copy could. Default: by the program's leases. */
  readonly longestGapMs?: number | undefined;
}

/** What a race showed. */
export interface RaceResult {
  readonly moments: readonly Moment[];
  readonly faults: readonly PlayedFault[];
  /** The faults that were played, to play them again. */
  readonly plan: readonly PlannedFault[];
  readonly events: readonly CopyEvent[];
  readonly ranMs: number;
  /** The longest time to live of the program's leases; undefined when it has none. */
  readonly ttlMs: number | undefined;
  /** How late this process had its turns in all: on a busy machine short moments do not count. */
  readonly lateMs: number;
  /** How long nobody was allowed to work while a copy could. */
  readonly longestGapMs: number;
}

/** For a program without leases. */
const assumedTtlMs = 3000;
/** What a program needs to find its way back, besides the time until an old lease has run out. */
const backAgainMs = 5000;

/** Runs copies of a program, and breaks things while they work. Rejects with a RaceError if they never do. */
export async function runRace(options: RaceOptions, hooks: RaceHooks = {}): Promise<RaceResult> {
  const { clock = createRealClock(), signal } = hooks;
  const { sign, etcdMembers } = options;
  const stage = await openStage({ lines: sign.lines, etcdMembers, clock, onLine: hooks.onLine });
  const ending = new AbortController();
  const end = () => ending.abort();
  if (signal?.aborted) end();
  signal?.addEventListener("abort", end, { once: true });
  let stopRestarts = () => {};
  try {
    hooks.onStage?.(stage);
    const { copies, record, cluster } = stage;
    for (let count = 0; count < options.copies; count++) await stage.addCopy(options.program);
    const workers = new WorkersNow(record);
    stopRestarts = restartCopies(copies, clock);
    const player = new FaultPlayer({ stage, workers, clock, hooks, signal: ending.signal });
    const { durationMs, plan, kinds } = options;
    const isDrawn = ({ kind }: PlannedFault) => kinds?.includes(kind) ?? true;
    const [first] = plan ?? [slowStart].filter(isDrawn);
    if (first?.isAtStart) await player.playAtStart(first);
    await Promise.all(copies.map((copy) => copy.start()));
    const [etcd = ""] = cluster.etcdEndpoints;
    for (const copy of copies) {
      const { name } = copy;
      const watching = { record, clock, signal: ending.signal };
      const { httpPath, key } = sign;
      const url = () => `http://127.0.0.1:${copy.port}${httpPath}`;
      if (httpPath !== undefined) void watchWork(askProgram(name, url), watching);
      if (key === undefined) continue;
      void watchWork(askForKey(name, etcd, key.replaceAll("{name}", name)), watching);
    }
    const ttlMs = await awaitFirstWork({ stage, workers, clock, signal: ending.signal });
    hooks.onWork?.(ttlMs);
    const { longestGapMs = (ttlMs ?? assumedTtlMs) + backAgainMs } = options;
    const random = createSeededRandom(options.seed);
    const round = { ttlMs: ttlMs ?? assumedTtlMs, hasLeases: ttlMs !== undefined, etcdMembers };
    const later = plan?.filter(({ isAtStart }) => !isAtStart);
    await player.play(
      {
        next: (isFirst) => later ?? drawRound(random, { ...round, isFirst }).filter(isDrawn),
        repeats: plan === undefined && durationMs !== undefined,
      },
      { longestGapMs, takeOverMs: round.ttlMs + 2000 },
      durationMs,
    );
    const moments = record.moments({ longestGapMs });
    const { faults, played } = player;
    return {
      ...{ moments, faults, plan: played, events: record.events, ranMs: record.nowMs, ttlMs },
      longestGapMs,
      lateMs: record.lags.reduce((sum, { lateMs }) => sum + lateMs, 0),
    };
  } finally {
    signal?.removeEventListener("abort", end);
    end();
    stopRestarts();
    await stage.close();
  }
}
