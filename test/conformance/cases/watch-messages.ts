import type { Plain } from "../plain-message.ts";
import { at, tombstone } from "./case.ts";

/** Builds a request that creates a watcher. */
export const create = (request: Plain): Plain => ({ create_request: request });
/** Builds a request that cancels a watcher. */
export const cancel = (watch_id: number): Plain => ({ cancel_request: { watch_id } });
/** A request for a progress notification. */
export const progress: Plain = { progress_request: {} };

/** Builds the response that confirms a watcher's creation. */
export const created = (revision: number, id = 0): Plain => ({
  ...at(revision),
  ...of(id),
  created: true,
});
const of = (id: number): Plain => (id === 0 ? {} : { watch_id: id });
/** Builds a response with events. */
export const events = (revision: number, list: readonly Plain[], id = 0): Plain => ({
  ...at(revision),
  ...of(id),
  events: list,
});
/** Builds the response that rejects a watcher. */
export const refused = (revision: number, cancel_reason: string): Plain => ({
  ...at(revision),
  watch_id: -1,
  created: true,
  canceled: true,
  cancel_reason,
});
/** Builds a PUT event. */
export const putEvent = (record: Plain, more: Plain = {}): Plain => ({ kv: record, ...more });
/** Builds a DELETE event. */
export const deleteEvent = (key: string, revision: number, more: Plain = {}): Plain => ({
  type: "DELETE",
  kv: tombstone(key, revision),
  ...more,
});

/** Builds the response that cancels a watcher whose start revision has been compacted. */
export const compactedAway = (compact_revision: number, id = 0): Plain => ({
  header: {},
  ...of(id),
  canceled: true,
  compact_revision,
});
/** Builds the response to a progress request. */
export const progressed = (revision: number): Plain => ({ ...at(revision), watch_id: -1 });
