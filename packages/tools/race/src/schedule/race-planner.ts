import { createSeededRandom } from "@leaderlab/clock";
import type { PlannedFault, RaceFaultKind, SkippedFault } from "../model/race-fault.ts";
import { measureTakeoverMs, type ObservedFault } from "../verdict/fault-effect.ts";
import { lagAllowanceMs } from "../verdict/lag.ts";
import type { Tolerances } from "../verdict/violations.ts";
import type { ProgramProfile } from "./await-startup.ts";
import { drawRound, drawSecondHalf } from "./draw-faults.ts";
import type { RaceTiming } from "./fault-context.ts";
import type { Harness } from "./harness.ts";
import type { ScheduleOptions } from "./race-options.ts";
import { selectFaults } from "./select-faults.ts";

/** The TTL that is assumed for a program without leases. */
export const defaultTtlMs = 3000;
/** A standby normally takes over within the TTL plus this margin. */
const takeoverMarginMs = 2000;
/** A program must reconnect and win an election within the TTL plus this margin. */
const recoveryMarginMs = 5000;
/** A race shorter than this many TTLs has no time for a fault-free warm-up. */
const minTtlsForWarmUp = 5;
/** A takeover that is later than the TTL by up to this much is put down to the standbys' polling. */
const pollingMarginMs = 1000;
/** The longest TTL that is measured on a backend. A lock that lasts longer is taken for one that never expires. */
const maxMeasuredTtlMs = 60_000;

/** The faults of a race, and the time limits that go with them. */
export interface Schedule {
  readonly timing: RaceTiming & { readonly tolerances?: Tolerances };
  /** Returns the next round of faults, or none if the race is complete. */
  nextRound(): readonly PlannedFault[];
}

/** Measures the TTL with the first fault of a race, which is a `kill`. */
export interface Calibration {
  /** How long the standbys may take to replace the killed leader. */
  readonly limitMs: number;
  /** Returns a schedule for a longer TTL, or undefined if the takeover fits the current one. */
  rescale(kill: ObservedFault): Schedule | undefined;
}

/** Derives the faults and time limits of a race from its options and the program's TTL. */
export class RacePlanner {
  /** The faults that cannot be injected into this server or program. */
  readonly skipped: readonly SkippedFault[];
  /** Set once the takeover after a kill has shown that the TTL is longer than the given or assumed one. */
  measuredTtlMs: number | undefined;
  readonly #harness: Harness;
  readonly #options: ScheduleOptions;
  readonly #profile: ProgramProfile;
  readonly #kinds: readonly RaceFaultKind[];

  constructor(harness: Harness, options: ScheduleOptions, profile: ProgramProfile) {
    const { backend } = harness;
    const hasLeases = profile.ttlMs !== undefined || backend !== undefined;
    const { kinds, skipped } = selectFaults(options, { backend, hasLeases });
    this.skipped = skipped;
    this.#harness = harness;
    this.#options = options;
    this.#profile = profile;
    this.#kinds = kinds;
  }

  /** The measured, given or detected TTL. Undefined while it is only assumed. */
  get knownTtlMs(): number | undefined {
    return this.measuredTtlMs ?? this.#options.ttlMs ?? this.#profile.ttlMs;
  }

  /** What the verdict requires of the race. */
  get criteria() {
    const { plan, kinds, ttlMs, longestGapMs, allowFreezeOverlap } = this.#options;
    return {
      // A late takeover gives a deposed leader no more time to stop than the user has allowed.
      ttlMs: ttlMs ?? this.#ttlMs,
      allowFreezeOverlap,
      longestGapMs: this.#longestGapMs,
      periodMs: this.#profile.periodMs,
      kinds: this.#kinds,
      requiresAllKinds: (plan ?? kinds) !== undefined,
      isTtlMeasured: this.measuredTtlMs !== undefined,
      isGapAssumed:
        this.#harness.backend !== undefined && (this.knownTtlMs ?? longestGapMs) === undefined,
    };
  }

  /** How to measure the TTL. Undefined if the leases show it, or if the race does not start with a `kill`. */
  get calibration(): Calibration | undefined {
    const { plan, longestGapMs } = this.#options;
    if (this.#hasLeaseTtl || plan !== undefined || !this.#kinds.includes("kill")) return undefined;
    const { backend, record } = this.#harness;
    const maxWaitMs = backend === undefined ? 0 : maxMeasuredTtlMs + takeoverMarginMs;
    return {
      limitMs: longestGapMs ?? Math.max(this.#longestGapMs, maxWaitMs),
      rescale: (kill) => {
        // The successor can wait a full interval before its first run.
        const heldMs = (measureTakeoverMs(record.events, kill) ?? 0) - this.#profile.periodMs;
        if (heldMs <= this.#ttlMs + pollingMarginMs + lagAllowanceMs(kill, record.lags))
          return undefined;
        this.measuredTtlMs = Math.ceil(heldMs / 100) * 100;
        return this.createSchedule();
      },
    };
  }

  /** Returns the schedule for the current TTL, from its first round on. */
  createSchedule(): Schedule {
    const { durationMs = Number.POSITIVE_INFINITY, allowFreezeOverlap } = this.#options;
    const { firstWorkMs, periodMs } = this.#profile;
    const rounds = this.#generateRounds();
    return {
      nextRound: () => rounds.next().value ?? [],
      timing: {
        ttlMs: this.#ttlMs,
        tolerances: { ttlMs: this.criteria.ttlMs, allowFreezeOverlap },
        longestGapMs: this.#longestGapMs,
        firstWorkMs,
        endMs: firstWorkMs + durationMs,
        takeoverMs: this.#maxTtlMs + periodMs + takeoverMarginMs,
      },
    };
  }

  get #ttlMs(): number {
    return this.knownTtlMs ?? defaultTtlMs;
  }

  /** A measurement shows only what was left of the TTL, which is half of it for a lock that is renewed at half-time. */
  get #maxTtlMs(): number {
    return this.measuredTtlMs === undefined ? this.#ttlMs : 2 * this.measuredTtlMs;
  }

  get #longestGapMs(): number {
    // The leader can fail just before a run, and its successor can wait a full interval before its own first run.
    const defaultMs = this.#maxTtlMs + 2 * this.#profile.periodMs + recoveryMarginMs;
    return this.#options.longestGapMs ?? defaultMs;
  }

  /** Whether the program has leases, and the `ttlMs` option does not undercut them. */
  get #hasLeaseTtl(): boolean {
    const { ttlMs } = this.#profile;
    return ttlMs !== undefined && (this.#options.ttlMs ?? ttlMs) >= ttlMs;
  }

  *#generateRounds(): Generator<readonly PlannedFault[], undefined> {
    const { plan, seed, durationMs, etcdMembers } = this.#options;
    if (plan !== undefined) return void (yield plan.filter(({ isAtStart }) => !isAtStart));
    const options = {
      kinds: this.#kinds,
      ttlMs: this.#ttlMs,
      periodMs: this.#profile.periodMs,
      etcdMembers,
      hasLeaseTtl: this.#hasLeaseTtl,
      hasWarmUp: durationMs === undefined || durationMs >= minTtlsForWarmUp * this.#ttlMs,
    };
    const random = createSeededRandom(seed);
    const draw = (isFirst: boolean) => [
      ...drawRound(random, { ...options, isFirst }),
      ...drawSecondHalf(random, options),
    ];
    yield draw(true);
    while (durationMs !== undefined) yield draw(false);
  }
}
