import { formatDump, parseDump } from "../../storage/dump-text.ts";
import type { ServerTime, TimeMode } from "../../storage/server-time.ts";
import type { Store } from "../../storage/store.ts";
import type { Fault } from "./fault.ts";
import type { Faults, InjectedFault } from "./faults.ts";
import { byteString } from "./inspection.ts";

/** What a program can do to a server without the network. Clients see the effects, and cannot do it themselves. */
export interface Control {
  /** How time runs here: "real" by default. */
  readonly time: TimeMode;
  /**
   * Advances stopped time by milliseconds, or by a duration as Go writes it (`90s`), and does everything that is due on
   * the way: leases expire, watchers are notified. Rejects with an Error while time is running.
   */
  advance(duration: number | string): Promise<void>;
  /** Stops time. Requests are answered as before; leases do not expire. */
  pause(): void;
  /** Lets time run again, at the machine's speed. */
  resume(): void;
  /** From 0 (paused) over 1 (real) to 1000. Throws a RangeError, and an Error on virtual time. */
  setSpeed(speed: number): void;
  /**
   * Ends a lease as if it had expired. An id is a bigint, or text as clients print it: decimal, or `0x…`. Throws an
   * EtcdError (`leaseNotFound`).
   */
  expireLease(id: bigint | string): void;
  /** Injects a fault until it is undone: `using fault = etcd.injectFault({ … })`. Throws a RangeError. */
  injectFault(fault: Fault): InjectedFault;
  /** The active faults. */
  readonly faults: readonly InjectedFault[];
  /**
   * The whole state as text: versioned JSON lines, the same for the same state. It contains the hashes of passwords.
   */
  dump(): string;
  /**
   * Replaces the whole state by a dumped one; leases continue with the time they had left. Throws an Error for an
   * invalid dump, and while there are watchers; nothing is changed then.
   */
  load(text: string): void;
  /** Writes a key directly; returns the new revision. */
  put(key: string | Uint8Array, value: string | Uint8Array): number;
  /** Deletes a key directly; returns whether it existed. */
  delete(key: string | Uint8Array): boolean;
}

export interface ControlParts {
  readonly store: Pick<Store, "applyAsServer">;
  readonly time: ServerTime;
  readonly faults: Faults;
}

/** The control of a server with these parts. */
export function createControl({ store, time, faults }: ControlParts): Control {
  return {
    get time() {
      return time.mode;
    },
    advance: (duration) => time.advance(duration),
    pause: () => time.setSpeed(0),
    resume: () => time.setSpeed(1),
    setSpeed: (speed) => time.setSpeed(speed),
    expireLease: (id) => store.applyAsServer((core) => core.leaseRevoke(BigInt(id))),
    injectFault: (fault) => faults.inject(fault),
    get faults() {
      return faults.active;
    },
    dump: () => formatDump(store.applyAsServer((core) => core.exportState())),
    load(text) {
      const state = parseDump(text);
      store.applyAsServer((core) => core.importState(state));
    },
    put: (key, value) =>
      store.applyAsServer((core) => core.put({ key: byteString(key), value: byteString(value) }))
        .revision,
    delete: (key) =>
      store.applyAsServer((core) => core.deleteRange({ key: byteString(key), rangeEnd: "" }))
        .deleted > 0,
  };
}
