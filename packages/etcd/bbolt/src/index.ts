export type { Bucket, Entry, EntrySize } from "./bucket.ts";
export { planDatabase } from "./plan-database.ts";
export { type DatabaseReader, readDatabase } from "./read-database.ts";
