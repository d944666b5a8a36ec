import type { CopyEvent, CopyEventBody } from "../model/copy-event.ts";

interface EventDetails {
  readonly token?: number;
  readonly job?: string;
  /** etcd's revision and lock version, for a program that uses leases unless `leases` is false. */
  readonly at?: readonly [revision: number, lockVersion: number];
  readonly leases?: boolean;
}

/** A compact notation for a recorded event. */
export type Row = readonly [
  atMs: number,
  copy: string,
  kind: CopyEventBody["kind"],
  details?: EventDetails,
];

export function toEvents(rows: readonly Row[]): CopyEvent[] {
  return rows.map(([atMs, copy, kind, { at, leases = true, ...fields } = {}]) => {
    const etcd = at && { revision: at[0], lockVersion: at[1], usesLeases: leases };
    return { atMs, copy, kind, ...fields, ...(etcd && { etcd }) } as CopyEvent;
  });
}
