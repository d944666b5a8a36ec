import type { RecordedRaceKey } from "@leaderlab/cluster-core";
import type { OwnedLease } from "../live/lock-server.ts";

const maxKeys = 2000;
const maxRenewalsPerKey = 500;
const maxKeyLength = 200;
/** Two samples of one renewal differ by less than this. */
const renewalToleranceMs = 50;

interface LoggedKey extends Omit<RecordedRaceKey, "toMs"> {
  toMs: number | null;
  readonly renewalsMs: number[];
}

/** Builds the lifetimes of the keys with a lease from samples of etcd's leases. */
export class KeyLog {
  readonly keys: LoggedKey[] = [];
  /** What the log lacks because of its limits. */
  readonly omitted: Set<string> = new Set();
  #current = new Map<string, LoggedKey>();

  /** Adds a sample. Keys that it lacks have been deleted. */
  sample(leases: readonly OwnedLease[], atMs: number): void {
    const present = new Map<string, LoggedKey>();
    for (const { id, keys, ttlMs, remainingMs, findOwner } of leases) {
      const renewedMs = Math.round(atMs - (ttlMs - remainingMs));
      for (const key of keys) {
        const identity = `${id} ${key}`;
        let logged = this.#current.get(identity);
        if (logged === undefined) {
          if (this.keys.length >= maxKeys) {
            this.omitted.add(`the keys after the first ${maxKeys}`);
            continue;
          }
          const copy = findOwner() ?? null;
          logged = {
            key: key.slice(0, maxKeyLength),
            copy,
            ttlMs,
            fromMs: atMs,
            toMs: null,
            renewalsMs: [],
          };
          this.keys.push(logged);
        }
        const { renewalsMs } = logged;
        const lastMs = renewalsMs.at(-1) ?? Number.NEGATIVE_INFINITY;
        if (
          renewedMs > lastMs + renewalToleranceMs &&
          renewalsMs.push(renewedMs) > maxRenewalsPerKey
        ) {
          renewalsMs.shift();
          this.omitted.add(`a key's renewals before its last ${maxRenewalsPerKey}`);
        }
        present.set(identity, logged);
      }
    }
    for (const [identity, logged] of this.#current) if (!present.has(identity)) logged.toMs = atMs;
    this.#current = present;
  }
}
