import { EtcdError } from "../common/errors.ts";
import type { AlarmRequest, AlarmType } from "../common/requests.ts";

/** An alarm that a member raised, or that was raised on its behalf. */
export interface Alarm {
  readonly memberId: bigint;
  readonly type: AlarmType;
}

/**
 * Stores the active alarms. Each member has at most one alarm of each type. Member ids are not
 * validated.
 *
 * Mirrors: AlarmStore in etcd server/etcdserver/api/v3alarm/alarms.go. Deviates: alarms are listed
 * in the order in which they were raised, whereas etcd's order is undefined.
 */
export class AlarmStore {
  #alarms: readonly Alarm[] = [];

  /** Lists the active alarms, optionally only those of one type. */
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

  /** Throws `corrupt` while a CORRUPT alarm is active. */
  requireNotCorrupt(): void {
    if (this.isCorrupt) throw new EtcdError("corrupt");
  }

  /** Throws `corrupt` or `noSpace` while such an alarm is active. */
  requireWritable(): void {
    this.requireNotCorrupt();
    if (this.has("noSpace")) throw new EtcdError("noSpace");
  }

  /** Raises an alarm, if it is not raised yet. */
  activate(alarm: Alarm): void {
    if (!this.#alarms.some((active) => isSame(active, alarm))) {
      this.#alarms = [...this.#alarms, alarm];
    }
  }

  /** Disarms an alarm. Returns false if it was not active. */
  deactivate(alarm: Alarm): boolean {
    const rest = this.#alarms.filter((active) => !isSame(active, alarm));
    const wasActive = rest.length < this.#alarms.length;
    this.#alarms = rest;
    return wasActive;
  }

  /** Applies an alarm request and returns the affected alarms. */
  apply({ action, memberId, type }: AlarmRequest): readonly Alarm[] {
    if (action === "get") return this.list(type);
    if (type === undefined) return [];
    const alarm = { memberId, type };
    if (action === "deactivate") return this.deactivate(alarm) ? [alarm] : [];
    this.activate(alarm);
    return [alarm];
  }

  restore(alarms: readonly Alarm[]): void {
    this.#alarms = [...alarms];
  }
}

function isSame(a: Alarm, b: Alarm): boolean {
  return a.memberId === b.memberId && a.type === b.type;
}
