import type { Clock } from "@leaderlab/clock";
import type { FaultTargets, Undo } from "./common/fault-kind.ts";
import type { Toxic, Verdict } from "./common/toxic.ts";
import type { FaultSpec } from "./fault-table.ts";

/**
 * Counts how often one fault affected something, such as a chunk, a connection or a request. A
 * fault without hits did nothing, so a run that survives it proves nothing.
 */
export class FaultMeter {
  readonly #spec: FaultSpec;
  readonly #clock: Clock;
  /** Counters that are kept elsewhere, such as inside etcd. */
  readonly #externalCounters: (() => number)[] = [];
  #hits = 0;
  #endMs: number | undefined;

  constructor(spec: FaultSpec, clock: Clock) {
    this.#spec = spec;
    this.#clock = clock;
  }

  get hits(): number {
    return this.#externalCounters.reduce((sum, count) => sum + count(), this.#hits);
  }

  /** Wraps `targets` so that whatever the fault does through them is counted. */
  wrap(targets: FaultTargets): FaultTargets {
    const lockTable = targets.lockTable?.bind(targets);
    const failCalls = targets.failCalls?.bind(targets);
    const addHitCounter = (count: () => number) => void this.#externalCounters.push(count);
    return {
      ...(failCalls && { failCalls: (fault) => failCalls({ ...fault, addHitCounter }) }),
      ...(lockTable && {
        lockTable: (table) => this.#countHitAfterTimeAdvances(lockTable(table)),
      }),
      runtime: targets.runtime,
      addToxic: (applied) =>
        targets.addToxic({ ...applied, toxic: this.#wrapToxic(applied.toxic) }),
      pauseNode: (node) => this.#countHitAfterTimeAdvances(targets.pauseNode(node)),
      driftClock: (node, partsPerMillion, skewMs = 0) => {
        const undo = targets.driftClock(node, partsPerMillion, skewMs);
        return partsPerMillion === 0 && skewMs === 0 ? undo : this.#countHitAfterTimeAdvances(undo);
      },
      stopEtcd: (stopMs, member) => {
        if (targets.isEtcdRunning?.(member) !== false) this.#recordHit();
        return targets.stopEtcd(stopMs, member);
      },
      strikeRpc: (fault) => targets.strikeRpc({ ...fault, addHitCounter }),
    };
  }

  /** Must be called when the fault is undone. */
  stop(): void {
    this.#endMs = this.#clock.now();
  }

  readonly #recordHit = (): void => {
    this.#hits += 1;
  };

  /**
   * Counts a hit once the clock has advanced, since a pause or drift of zero duration has no
   * effect.
   */
  #countHitAfterTimeAdvances(undo: Undo | Promise<Undo>): Undo | Promise<Undo> {
    const startMs = this.#clock.now();
    this.#externalCounters.push(() => Number((this.#endMs ?? this.#clock.now()) > startMs));
    return undo;
  }

  #wrapToxic(toxic: Toxic): Toxic {
    const { openJudge, changeBytes } = toxic;
    return {
      ...toxic,
      onHit: this.#recordHit,
      ...(openJudge && {
        openJudge: (random) => {
          const judge = openJudge(random);
          return (chunk) => {
            const verdict = judge(chunk);
            if (this.#isHit(verdict)) this.#recordHit();
            return verdict;
          };
        },
      }),
      ...(changeBytes && {
        changeBytes: (bytes, random) => {
          const changed = changeBytes(bytes, random);
          if (changed !== bytes) this.#recordHit();
          return changed;
        },
      }),
    };
  }

  #isHit(verdict: Verdict): boolean {
    // TCP discards duplicates, so that fault passes every chunk by design.
    if (verdict === "pass") return this.#spec.kind === "duplicate";
    return typeof verdict === "string" || verdict.delayMs > 0;
  }
}
