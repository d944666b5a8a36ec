import type { FaultSettings, Injection } from "../injection.ts";
import type { Point } from "../point-names.ts";
import type { LabTraits, PointKindName } from "../point-table.ts";
import type { TracedCall } from "../traced-call.ts";
import type { FaultContext } from "./fault-context.ts";

/** Everything that the lab knows about one kind of fault. Each is listed in `fault-table.ts`. */
export interface FaultKind<Name extends string = string> {
  readonly name: Name;
  /** Whether the leader is replaced. */
  readonly isFailover?: true;
  /** Whether the fault hits the app's process, which only a sweep can control. */
  readonly hitsApp?: true;
  /** Whether the fault affects only the payment at its point, and breaks none of the app's calls. */
  readonly sparesCalls?: true;
  /**
   * Whether a payment stays in flight for a while even if the app is already tracking it, which tests
   * the timeout of that call. That takes seconds, so the other failovers and `reboot` leave it to `kill`.
   */
  readonly outlastsTracking?: boolean;
  /** Limits the fault to some points. `text` completes "The fault exists only". */
  readonly restriction?: { test(point: Point): boolean; readonly text: string };
  /** Returns why the fault cannot be injected in this lab. */
  findProblem?(lab: LabTraits): string | undefined;
  /** Injects the fault, and resolves when it is over. It cuts off the app's calls before it returns. */
  run(context: FaultContext): Promise<unknown>;
  /** Says what happened, for the report of a failure. */
  describe(injection: Injection): string;
  /** The mistake that this fault typically exposes. */
  readonly usualFix?: {
    readonly text: string;
    /** Whether the app's calls in the run of the fault show that it has made this mistake. */
    isSupported(calls: FaultCalls): boolean;
  };
}

/** The app's calls around a fault. */
export interface FaultCalls {
  /** The calls that were open when the fault began. */
  readonly interrupted: readonly TracedCall[];
  /** The calls that the app has made since. */
  readonly later: readonly TracedCall[];
}

/** A fault, and the point at which it is injected. */
export interface Fault {
  readonly kind: FaultKind;
  readonly point: string;
}

/** A fault that waits for its point. */
export type ArmedFault = Fault & FaultSettings;

/** Creates the restriction of a fault that exists only at some kinds of point. */
export const onlyAt = (...kinds: readonly PointKindName[]) => ({
  test: ({ kind }: Point) => kinds.includes(kind),
  // Loading Intl's data is slow, so that waits for an error.
  get text() {
    return `at ${new Intl.ListFormat("en-GB").format(kinds)}`;
  },
});

/** Returns where a fault exists, if it does not at this point. */
export function findRestriction({ restriction }: FaultKind, point: Point): string | undefined {
  return restriction?.test(point) === false ? restriction.text : undefined;
}

/** Names a fault as the option `only` takes it. */
export const nameFault = ({ kind, point }: Fault) => `${kind.name} ${point}`;
