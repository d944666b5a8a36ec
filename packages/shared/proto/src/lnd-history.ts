import { apiHistory, releases } from "./gen/lnd-history.ts";

/**
 * Identifies an element of lnd's API: `method lnrpc.Lightning.GetInfo`, `route GET /v1/getinfo`,
 * `field lnrpc.Invoice.memo`.
 */
export type ApiKey = `${"method" | "route" | "field" | "value"} ${string}`;

/** The status of an API element in one lnd version. */
export type ApiStatus = "present" | "deprecated" | "absent";

/** The release that represents each minor version, oldest first, from `0.17.5` to `master`. */
export const lndReleases: readonly string[] = releases;

/** The minor versions in the same order, from `0.17` to `master`. */
export const lndVersions = releases.map((release) => release.replace(/\.\d+$/, ""));

/** Returns the status of an API element in one of `lndVersions`. */
export function apiStatus(key: ApiKey, version: string): ApiStatus {
  const letter = apiHistory[key]?.[lndVersions.indexOf(version)];
  if (letter === "-") return "absent";
  return letter === "d" ? "deprecated" : "present";
}

/** Whether an API element is missing or deprecated in any version. */
export function hasApiHistory(key: ApiKey): boolean {
  return key in apiHistory;
}

/** Returns the key of a method from its gRPC path. */
export function methodKey(path: string): ApiKey {
  return `method ${path.slice(1).replace("/", ".")}`;
}
