import type { Plain } from "../conformance/plain-message.ts";

/** The parameters of a watch on a key prefix. */
export interface WatchWish {
  readonly prefix: string;
  /** The start revision, or 0 to watch from now on. */
  readonly startRevision: number;
  readonly prevKv: boolean;
  readonly without?: "PUT" | "DELETE";
}

/** A message to a watcher, in plain form. */
export interface WatchMessage {
  /** The revision in the header. */
  readonly revision: number;
  readonly created: boolean;
  readonly canceled: boolean;
  /** 0, unless the requested history has been compacted. */
  readonly compactRevision: number;
  /** Whether more fragments follow. */
  readonly isFragment: boolean;
  readonly events: readonly Plain[];
}

/** Everything that one watcher received, including its stream's progress notifications. */
export interface WatchRecord {
  readonly wish: WatchWish;
  readonly messages: readonly WatchMessage[];
}

/** Returns an event's revision. */
export function revisionOfEvent(event: Plain): number {
  return Number((event["kv"] as Plain)["mod_revision"]);
}

/** Returns an event's key. */
export function keyOfEvent(event: Plain): string {
  return String((event["kv"] as Plain)["key"] ?? "");
}

/** Returns the revision of the last event that a watcher received, or 0 if there is none. */
export function lastRevision({ messages }: WatchRecord): number {
  const event = messages.flatMap(({ events }) => events).at(-1);
  return event === undefined ? 0 : revisionOfEvent(event);
}
