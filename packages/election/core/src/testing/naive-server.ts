import type { Clock } from "@leaderlab/clock";
import type {
  KeyRange,
  LeaseId,
  RangeRequest,
  RangeResult,
  TxnRequest,
  TxnResult,
  WatchEvent,
} from "../etcd-client.ts";

/** The events of one revision. */
export interface Change {
  readonly revision: number;
  readonly events: readonly WatchEvent[];
}

/** A request as etcd received it. */
export interface ReceivedRequest {
  readonly atMs: number;
  readonly client: string;
  readonly method: "get" | "txn" | "deleteRange" | "watch" | "grant" | "keepAlive" | "revoke";
  readonly request: unknown;
}

/** The part of a `NaiveEtcd` that its clients use. */
export interface NaiveServer {
  readonly clock: Clock;
  readonly seen: ReceivedRequest[];
  readonly watchers: Set<(change: Change) => void>;
  readonly revision: number;
  readonly keepAliveDelayMs: number;
  range(request: RangeRequest): RangeResult;
  txn(request: TxnRequest): TxnResult;
  deleteRange(range: KeyRange): { revision: number; deleted: number };
  grant(ttlSeconds: number): { id: LeaseId; ttlSeconds: number };
  renew(id: LeaseId): number | undefined;
  revoke(id: LeaseId): void;
  changesFrom(revision: number): readonly Change[];
}

/** Whether a key is in a range. */
export function contains({ key: start, rangeEnd }: KeyRange, key: Uint8Array): boolean {
  if (rangeEnd === undefined) return Buffer.compare(start, key) === 0;
  return Buffer.compare(start, key) <= 0 && Buffer.compare(key, rangeEnd) < 0;
}
