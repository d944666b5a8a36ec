import type { Clock } from "@leaderlab/clock";
import type { ActiveFault, InjectOptions } from "./active-fault.ts";
import { type AppliedToxic, FaultError, type FaultTargets, type Undo } from "./fault-kind.ts";
import { type FaultSpec, faultKind } from "./fault-table.ts";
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
  inject(spec: FaultSpec, options?: InjectOptions): Promise<ActiveFault>;
  /** Undoes every fault, the newest first. */
  undoAll(): Promise<void>;
}

export interface FaultBoardOptions {
  readonly targets: FaultTargets;
  /** The cluster's clock. */
  readonly clock: Clock;
  /** Called when a fault has begun, and when it has been undone. */
  readonly onChange: (change: FaultChange) => void;
}

/** The option names that `createFaultBoard` accepted in earlier releases. */
interface LegacyFaultBoardOptions {
  readonly targets: FaultTargets | LegacyFaultTargets;
  /** @deprecated Use `onChange`. */
  readonly tell: (change: FaultChange) => void;
}

/** @deprecated Use `FaultTargets`. */
interface LegacyFaultTargets extends Omit<FaultTargets, "addToxic"> {
  poison(applied: AppliedToxic): Undo | Promise<Undo>;
}

/** Creates an empty fault registry. */
export function createFaultBoard(
  options: FaultBoardOptions | (LegacyFaultBoardOptions & Pick<FaultBoardOptions, "clock">),
): FaultBoard {
  const { clock } = options;
  const onChange = "tell" in options ? options.tell : options.onChange;
  const targets = upgradeTargets(options.targets);
  const active = new Map<string, ActiveFault>();
  let injected = 0;
  const begin = (spec: FaultSpec, undo: Undo, forMs: number | undefined): ActiveFault => {
    injected += 1;
    const id = `fault-${injected}`;
    let undone: Promise<void> | undefined;
    const untilMs = forMs === undefined ? undefined : clock.now() + forMs;
    const end = async () => {
      timer?.cancel();
      active.delete(id);
      await undo();
      onChange({ kind: "faultUndone", fault });
    };
    const fault: ActiveFault = {
      id,
      spec,
      get remainingMs() {
        return untilMs === undefined ? undefined : Math.max(0, untilMs - clock.now());
      },
      undo: () => {
        undone ??= end();
        return undone;
      },
      [Symbol.asyncDispose]: () => fault.undo(),
    };
    // A failure of an automatic undo is reported to the next caller that undoes the fault.
    const timer =
      forMs === undefined
        ? undefined
        : clock.setTimer(forMs, () => void fault.undo().catch(() => {}));
    active.set(id, fault);
    onChange({ kind: "faultInjected", fault });
    return fault;
  };
  return {
    get faults() {
      return [...active.values()];
    },
    async inject(given, { forMs } = {}) {
      const spec = parseFaultSpec(given);
      if (forMs !== undefined && !(forMs > 0 && forMs <= maxForMs)) {
        throw new FaultError(`forMs is ${forMs}; expected more than 0 and at most ${maxForMs}`);
      }
      const kind = faultKind(spec.kind);
      const runtime = targets.fabric;
      if (!kind.fabrics.includes(runtime)) {
        throw new FaultError(
          `${spec.kind} only works in a simulation: on ${runtime} TCP hides it from applications`,
        );
      }
      if (active.size >= maxFaults) {
        throw new FaultError(`${maxFaults} faults are already active; undo some first`);
      }
      return begin(spec, await kind.start(spec, targets), forMs);
    },
    async undoAll() {
      for (const fault of [...active.values()].toReversed()) await fault.undo();
    },
  };
}

/** Adapts targets that still use `poison`, the old name of `addToxic`. */
function upgradeTargets(given: FaultTargets | LegacyFaultTargets): FaultTargets {
  if (!("poison" in given)) return given;
  const addToxic: FaultTargets["addToxic"] = (applied) => given.poison(applied);
  return Object.assign(Object.create(given), { addToxic });
}
