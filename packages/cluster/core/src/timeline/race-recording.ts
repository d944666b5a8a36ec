/**
 * What `leaderlab race` found, stored as `race` in the header of its timeline. All times are on the
 * scale of the events' `atMs`. Timelines of earlier releases have only the events.
 */
export interface RaceRecording {
  readonly version: 1;
  /** The program and its arguments, with passwords masked. */
  readonly command: readonly string[];
  /** `name` is `etcd` for the built-in server, and otherwise the address given to `--backend`. */
  readonly backend: { readonly name: string; readonly isBuiltIn: boolean };
  readonly copies: readonly string[];
  readonly seed: number;
  /** Null if the program has no leases and `--ttl` was not given. */
  readonly ttlMs: number | null;
  readonly fromMs: number;
  /** The end of the race. Later events belong to the clean-up. */
  readonly toMs: number;
  readonly verdict: "pass" | "fail" | "inconclusive";
  /** For an inconclusive race, what was missing and how to supply it. */
  readonly missing: readonly string[];
  readonly faults: readonly RecordedRaceFault[];
  /** The race's findings, oldest first. */
  readonly findings: readonly RecordedRaceFinding[];
  /** When each copy worked, as the verdict counts it. One run of a periodic job has no length. */
  readonly work: readonly RecordedRaceSpan[];
  /** The keys with a lease, oldest first. Empty unless the backend is built in. */
  readonly keys: readonly RecordedRaceKey[];
  /** A sample of the copies' output in time order, which includes each start and end of work. */
  readonly output: readonly {
    readonly copy: string;
    readonly atMs: number;
    readonly text: string;
  }[];
  /** Indexes of the faults that a rerun proved to be enough, or null if no rerun proved any. */
  readonly sufficientFaults: readonly number[] | null;
  /** A shell command that repeats the race, with passwords masked. */
  readonly reproduce: string;
}

/** An interval that belongs to one copy. */
export interface RecordedRaceSpan {
  readonly copy: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** A fault of a race, and what followed it. */
export interface RecordedRaceFault {
  /** Its name in `--faults`, such as `cut`. */
  readonly kind: string;
  /** The copy or etcd member, or null if the fault affects several copies. */
  readonly target: string | null;
  readonly fromMs: number;
  readonly toMs: number;
  /** Such as `Partition copy-2 from etcd`. */
  readonly title: string;
  /** Such as `Failover in 2.8 s`, `No effect` or `Split brain for 0.95 s`. */
  readonly outcome: string;
  /** `untested` means that the fault was not seen to take effect. */
  readonly status: "passed" | "failed" | "untested";
}

/** A violation, or an overlap that the race tolerated. */
export interface RecordedRaceFinding {
  /** `two`, `none`, `oldToken`, `duplicate`, `afterFreeze` or `afterLockLoss`. */
  readonly kind: string;
  readonly copies: readonly string[];
  readonly fromMs: number;
  readonly toMs: number;
  /** The finding's heading, such as `Split brain`. */
  readonly title: string;
  /** Such as `copy-2 and copy-3 both work`. */
  readonly description: string;
  /** The index of the fault that most likely caused it, or null if none came before it. */
  readonly fault: number | null;
  /** Whether the finding is tolerated, so that it does not fail the race. */
  readonly isAccepted: boolean;
  /** Set only if the finding matches a known pattern. */
  readonly advice?: { readonly likelyCause: string; readonly usualFix: string };
}

/** The lifetime of a key with a lease. */
export interface RecordedRaceKey {
  readonly key: string;
  /** The copy that owns the lease, or null if that is unknown. */
  readonly copy: string | null;
  readonly ttlMs: number;
  readonly fromMs: number;
  /** Null if the key outlived the race. */
  readonly toMs: number | null;
  /** When the lease was seen to be granted or renewed. It expires `ttlMs` after the latest time. */
  readonly renewalsMs: readonly number[];
}
