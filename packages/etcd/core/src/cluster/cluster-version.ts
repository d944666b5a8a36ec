import { EtcdError } from "../common/errors.ts";
import type { CurrentTime } from "../common/monotonic-time.ts";

/** How often etcd checks whether the cluster's version must change. Mirrors: monitorVersionInterval. */
const monitorIntervalMs = 4000;

/** A version without its patch number. */
interface Version {
  readonly major: number;
  readonly minor: number;
}

/** The cluster's version, as plain values. */
export interface ClusterVersionState {
  /** The cluster version, such as `3.6.0`. */
  readonly version: string;
  /** The target version, such as `3.5.0`, while a downgrade is enabled. */
  readonly downgradeTarget: string | undefined;
}

export interface ClusterVersionOptions {
  readonly time: CurrentTime;
  /** This member's version, which is the highest version that the cluster can run at. */
  readonly own: Version;
  /** Counts a change as a proposal and applies it. */
  readonly propose: (apply: () => void) => void;
}

/**
 * The version whose features the cluster uses. Within four seconds of enabling a downgrade, the
 * cluster runs at the older version and its members can be replaced one by one. Canceling the
 * downgrade restores the newer version.
 *
 * Mirrors: Manager and Monitor in etcd server/etcdserver/version.
 */
export class ClusterVersion {
  readonly #options: ClusterVersionOptions;
  readonly #startMs: number;
  #current: Version;
  #target: Version | undefined;
  #dueMs: number | undefined;

  constructor(options: ClusterVersionOptions) {
    this.#options = options;
    this.#startMs = options.time.nowMs;
    this.#current = options.own;
  }

  /** The cluster version, such as `3.6.0`. */
  get version(): string {
    return formatVersion(this.#current);
  }

  /** The target version, such as `3.5.0`, while a downgrade is enabled. */
  get downgradeTarget(): string | undefined {
    return this.#target && formatVersion(this.#target);
  }

  /** The time of the next version change, or undefined if none is scheduled. */
  get nextChangeMs(): number | undefined {
    return this.#dueMs;
  }

  /** Throws `badDowngradeVersion`, `downgradeTargetInvalid` and `downgradeInProgress`. */
  validateDowngrade(target: string): void {
    this.#validTarget(target);
  }

  /** Throws what `validateDowngrade` throws. */
  enableDowngrade(target: string): void {
    const version = this.#validTarget(target);
    this.#options.propose(() => {
      this.#target = version;
      this.#schedule();
    });
  }

  /** Has no effect when no downgrade is enabled. */
  cancelDowngrade(): void {
    if (this.#target === undefined) return;
    this.#options.propose(() => {
      this.#target = undefined;
      this.#schedule();
    });
  }

  /** Applies the requested change of version. */
  change(): void {
    this.#options.propose(() => {
      this.#current = this.#desired;
      this.#dueMs = undefined;
    });
  }

  export(): ClusterVersionState {
    return { version: this.version, downgradeTarget: this.downgradeTarget };
  }

  /** Throws an Error for an invalid version. */
  restore({ version, downgradeTarget }: ClusterVersionState): void {
    const target = downgradeTarget === undefined ? undefined : parseVersion(downgradeTarget);
    this.#current = parseVersion(version);
    this.#target = target;
    this.#schedule();
  }

  get #desired(): Version {
    return this.#target ?? this.#options.own;
  }

  /** Schedules the change for etcd's next check, which runs every four seconds from its start. */
  #schedule(): void {
    const rounds = Math.floor((this.#options.time.nowMs - this.#startMs) / monitorIntervalMs) + 1;
    const isReached = isEqual(this.#desired, this.#current);
    this.#dueMs = isReached ? undefined : this.#startMs + rounds * monitorIntervalMs;
  }

  #validTarget(target: string): Version {
    const version = parseVersion(target);
    const allowed = { major: this.#current.major, minor: this.#current.minor - 1 };
    if (!isEqual(version, allowed)) throw new EtcdError("downgradeTargetInvalid");
    if (this.#target !== undefined) throw new EtcdError("downgradeInProgress");
    return version;
  }
}

/** `3.5`, `3.5.1` or `3.5.1-rc.0+build`; only the first two numbers matter. */
const versionPattern = /^(\d+)\.(\d+)(?:\.\d+(?:-[0-9A-Za-z.-]*)?(?:\+[0-9A-Za-z.-]*)?)?$/;

function parseVersion(input: string): Version {
  const [, major, minor] = versionPattern.exec(input) ?? [];
  if (major === undefined || minor === undefined) throw new EtcdError("badDowngradeVersion");
  return { major: Number(major), minor: Number(minor) };
}

function formatVersion({ major, minor }: Version): string {
  return `${major}.${minor}.0`;
}

function isEqual(a: Version, b: Version): boolean {
  return a.major === b.major && a.minor === b.minor;
}
