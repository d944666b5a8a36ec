import type { Ask } from "../caller.ts";
import { call, put, txn } from "../cases/case.ts";

export { grant, keepAlive, put, timeToLive } from "../cases/case.ts";

/** A transaction that writes. */
export const writingTxn = (key: string): Ask =>
  txn({ success: [{ request_put: put(key, "txn").request }] });

/** A transaction that only reads. */
export const readingTxn = (key: string): Ask => txn({ success: [{ request_range: { key } }] });

/** Builds a linearizable read. */
export const read = (key: string): Ask => call("Range", { key });
/** Builds a serializable read of the member's local state. */
export const readOwn = (key: string): Ask => call("Range", { key, serializable: true });
export const listMembers = call("MemberList", { linearizable: true });
export const listOwnMembers = call("MemberList");
export const status = call("Status");
export const newWatch = call("Watch", { create_request: { key: "watched" } });
export const campaign = (name: string): Ask => call("Campaign", { name, value: "v" });
export const lock = (name: string): Ask => call("Lock", { name });
