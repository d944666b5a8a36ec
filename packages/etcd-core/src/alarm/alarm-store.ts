import { EtcdError } from "../common/errors.ts";
import type { AlarmType } from "../common/requests.ts";

/** An alarm that a member raised, or that was raised on its behalf. */
export interface Alarm {
  readonly memberId: bigint;
  readonly type: AlarmType;
}

/**
 * The active alarms. A member has at most one of each kind; whether the member exists is not checked.
 *
 * Mirrors: AlarmStore in etcd server/etcdserver/api/v3alarm/alarms.go. Deviates: alarms are listed in the order in
 * which they were raised, etcd lists them in any order.
 */
export class AlarmStore {
  #alarms: readonly Alarm[] = [];

  /** All, or those of one kind. */
  list(type?: AlarmType): readonly Alarm[] {
    return type === undefined ? this.#alarms : this.#alarms.filter((alarm) => alarm.type === type);
  }

  has(type: AlarmType): boolean {
    return this.#alarms.some((alarm) => alarm.type === type);
  }

  /** Whether the store is known to be corrupt. */
  get isCorrupt(): boolean {
    return this.has("corrupt");
  }

  /** Throws `corrupt`. */
  requireSound(): void {
    if (this.isCorrupt) throw new EtcdError("corrupt");
  }

  /** Throws `corrupt` and `noSpace`. */
  requireRoom(): void {
    this.requireSound();
    if (this.has("noSpace")) throw new EtcdError("noSpace");
  }

  /** Raises an alarm, if it is not raised yet. */
  activate(alarm: Alarm): void {
    if (!this.#alarms.some((active) => isSame(active, alarm))) {
      this.#alarms = [...this.#alarms, alarm];
    }
  }

  /** Ends an alarm; false when there is no such alarm. */
  deactivate(alarm: Alarm): boolean {
    const rest = this.#alarms.filter((active) => !isSame(active, alarm));
    const wasActive = rest.length < this.#alarms.length;
    this.#alarms = rest;
    return wasActive;
  }

  restore(alarms: readonly Alarm[]): void {
    this.#alarms = [...alarms];
  }
}

function isSame(a: Alarm, b: Alarm): boolean {
  return a.memberId === b.memberId && a.type === b.type;
}
