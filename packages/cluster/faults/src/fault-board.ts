import type { Clock } from "@leaderlab/clock";
import { checkOptions, convertDurations, type WithDurations } from "@leaderlab/options";
import type { ActiveFault, InjectOptions } from "./active-fault.ts";
import { FaultError, type FaultTargets, type RuntimeKind, type Undo } from "./common/fault-kind.ts";
import { FaultMeter } from "./fault-meter.ts";
import { type FaultInput, type FaultSpec, faultKind } from "./fault-table.ts";
import { parseFaultSpec } from "./parse-fault.ts";

/** The maximum number of active faults. */
const maxFaults = 1000;

/** The longest duration of a fault: 30 days. */
const maxForMs = 2_592_000_000;

/** Reports that a fault was injected or undone. */
export interface FaultChange {
  readonly kind: "faultInjected" | "faultUndone";
  readonly fault: ActiveFault;
}

/** The registry of a cluster's active faults. */
export interface FaultBoard {
  /** The active faults, in the order in which they were injected. */
  readonly faults: readonly ActiveFault[];
  /**
   * Injects a fault. Rejects with a FaultError if it is invalid, if this cluster does not support
   * it, or if 1,000 faults are already active.
   */
  inject(
    spec: WithDurations<FaultInput>,
    options?: WithDurations<InjectOptions>,
  ): Promise<ActiveFault>;
  /** Undoes every fault, newest first. If some fail, it undoes the rest and then rejects. */
  undoAll(): Promise<void>;
}

export interface FaultBoardOptions {
  readonly targets: FaultTargets;
  /** The cluster's clock. */
  readonly clock: Clock;
  /** Called after a fault is injected, and again after it is undone. */
  readonly onChange: (change: FaultChange) => void;
  /** Whether to measure `ActiveFault.hits`. Default: false. */
  readonly countsHits?: boolean;
}

function readOptions(options: unknown): InjectOptions {
  return convertDurations(checkOptions<InjectOptions>("inject", options, { forMs: true }));
}

/** Creates an empty fault registry. */
export function createFaultBoard(options: FaultBoardOptions): FaultBoard {
  const { targets, clock, onChange, countsHits = false } = options;
  const activeFaults = new Map<string, ActiveFault>();
  let injectedCount = 0;
  const track = (spec: FaultSpec, undo: Undo, forMs?: number, meter?: FaultMeter): ActiveFault => {
    injectedCount += 1;
    const id = `fault-${injectedCount}`;
    let undoPromise: Promise<void> | undefined;
    const expiresAtMs = forMs === undefined ? undefined : clock.now() + forMs;
    const deactivate = async () => {
      timer?.cancel();
      activeFaults.delete(id);
      meter?.stop();
      await undo();
      onChange({ kind: "faultUndone", fault });
    };
    const fault: ActiveFault = {
      id,
      spec,
      get remainingMs() {
        return expiresAtMs === undefined ? undefined : Math.max(0, expiresAtMs - clock.now());
      },
      get hits() {
        return meter?.hits;
      },
      undo: () => {
        undoPromise ??= deactivate();
        return undoPromise;
      },
      [Symbol.asyncDispose]: () => fault.undo(),
    };
    // If the automatic undo fails, a later explicit `undo` rejects with the same error.
    const timer =
      forMs === undefined
        ? undefined
        : clock.setTimer(forMs, () => void fault.undo().catch(() => {}));
    activeFaults.set(id, fault);
    onChange({ kind: "faultInjected", fault });
    return fault;
  };
  return {
    get faults() {
      return [...activeFaults.values()];
    },
    async inject(input, given) {
      const { forMs } = readOptions(given);
      const spec = parseFaultSpec(convertDurations<object>(input));
      checkInjection(spec, forMs, targets.runtime);
      if (activeFaults.size >= maxFaults) {
        throw new FaultError(`${maxFaults} faults are already active; undo some first`);
      }
      const meter = countsHits ? new FaultMeter(spec, clock) : undefined;
      const spent = Promise.withResolvers<void>();
      const metered = meter?.wrap(targets) ?? targets;
      const undo = await faultKind(spec.kind).start(spec, metered, spent.resolve);
      const fault = track(spec, undo, forMs, meter);
      spent.promise.then(fault.undo).catch(() => {});
      return fault;
    },
    async undoAll() {
      const errors: unknown[] = [];
      for (const fault of [...activeFaults.values()].toReversed()) {
        await fault.undo().catch((error) => errors.push(error));
      }
      if (errors.length > 0) throw errors[0];
    },
  };
}

function checkInjection(spec: FaultSpec, forMs: unknown, runtime: RuntimeKind): void {
  const isValidDuration = typeof forMs === "number" && forMs > 0 && forMs <= maxForMs;
  if (forMs !== undefined && !isValidDuration) {
    throw new FaultError(
      `forMs is ${typeof forMs === "number" ? forMs : JSON.stringify(forMs)}; expected more than 0 and at most ${maxForMs}`,
    );
  }
  if (!faultKind(spec.kind).runtimes.includes(runtime)) {
    const reason =
      runtime === "sockets"
        ? "only works in a simulation: on sockets TCP hides it from applications"
        : "only works on real sockets: a simulation passes messages, not bytes";
    throw new FaultError(`${spec.kind} ${reason}`);
  }
}
