import { readFileSync } from "node:fs";

/** The version of the `leaderlab` package. */
export const version: string = JSON.parse(
  readFileSync(new URL("../../../../package.json", import.meta.url), "utf8"),
).version;
