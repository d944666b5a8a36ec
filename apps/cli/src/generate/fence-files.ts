import { readFileSync } from "node:fs";

const read = (name: string) =>
  readFileSync(new URL(`../../../../examples/cluster/${name}`, import.meta.url), "utf8");

/** Reads the fence and the watchdog that the package ships. */
export function readFenceFiles() {
  return { sql: read("fence.sql"), watchdog: read("watchdog.sh") };
}
