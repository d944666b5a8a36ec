import type { Duration } from "@leaderlab/clock";
import { is, type WithDurations, wrongType } from "@leaderlab/options";
import { hasSeveralVoters } from "../../storage/backend/adapt-state.ts";
import { formatDump, parseDump } from "../../storage/dump-text.ts";
import type { ServerTime, TimeMode } from "../../storage/server-time.ts";
import type { Store } from "../../storage/store.ts";
import type { Fault } from "./fault.ts";
import type { Faults, InjectedFault } from "./faults.ts";
import { byteString } from "./inspection.ts";

/**
 * Test controls for a server. They act directly on the store, and clients see only their effects.
 */
export interface Control {
  /** How the server's clock runs. Default: "real". */
  readonly time: TimeMode;
  /**
   * Advances a paused or virtual clock by milliseconds or by a Go duration such as `90s`. Timers
   * that fall due run on the way, so leases expire and watchers are notified. Rejects if the clock
   * is running.
   */
  advance(duration: Duration): Promise<void>;
  /**
   * Sets the clock's speed, from 0 (paused) to 1000, where 1 is real time. At 0, requests are
   * still served, but leases do not expire. Throws on a virtual clock.
   */
  setSpeed(speed: number): void;
  /**
   * Expires a lease now. The id is a bigint, or a decimal or `0x` hex string. Throws an EtcdError
   * (`leaseNotFound`) if there is no such lease.
   */
  expireLease(id: bigint | string): void;
  /** Injects a fault until it is undone: `using fault = etcd.injectFault({ … })`. Throws a RangeError. */
  injectFault(fault: WithDurations<Fault>): InjectedFault;
  /** The active faults. */
  readonly faults: readonly InjectedFault[];
  /**
   * Serialises the whole state as deterministic, versioned JSON lines. The result includes password
   * hashes.
   */
  dump(): string;
  /**
   * Replaces the whole state with a dump. Leases keep their remaining time. Throws, and changes
   * nothing, if the dump is invalid or any watcher is active.
   */
  load(text: string): void;
  /** Writes a key directly, and returns the new revision. */
  put(key: string | Uint8Array, value: string | Uint8Array): number;
  /** Deletes a key directly, and returns whether it existed. */
  delete(key: string | Uint8Array): boolean;
}

export interface ControlDeps {
  readonly store: Pick<Store, "applyAsServer">;
  readonly time: ServerTime;
  readonly faults: Faults;
}

/** Creates the test controls for a server. */
export function createControl({ store, time, faults }: ControlDeps): Control {
  return {
    get time() {
      return time.mode;
    },
    advance: (duration) => time.advance(duration),
    setSpeed: (speed) => time.setSpeed(speed),
    expireLease: (id) => store.applyAsServer((core) => core.leaseRevoke(parseLeaseId(id))),
    injectFault: (fault) => faults.inject(fault),
    get faults() {
      return faults.active;
    },
    dump: () => formatDump(store.applyAsServer((core) => core.exportState())),
    load(text) {
      const dumpedState = parseDump(is.string(text, "load: the dump"));
      const membership = { members: [], removedIds: [] };
      const state = hasSeveralVoters(dumpedState) ? { ...dumpedState, membership } : dumpedState;
      store.applyAsServer((core) => core.importState(state));
    },
    put: (key, value) =>
      store.applyAsServer((core) =>
        core.put({
          key: byteString(key, "put: the key"),
          value: byteString(value, "put: the value"),
        }),
      ).revision,
    delete: (key) =>
      store.applyAsServer((core) =>
        core.deleteRange({ key: byteString(key, "delete: the key"), rangeEnd: "" }),
      ).deleted > 0,
  };
}

function parseLeaseId(id: bigint | string): bigint {
  if (/^\s*(-?\d+|0x[\da-f]+)\s*$/i.test(String(id))) return BigInt(id);
  throw wrongType("expireLease: the id", 'a bigint, or a string such as "42" or "0x2a"', id);
}
