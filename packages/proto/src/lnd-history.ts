import { apiHistory, releases } from "./gen/lnd-history.ts";

/** A part of lnd's API: `method lnrpc.Lightning.GetInfo`, `route GET /v1/getinfo`, `field lnrpc.Invoice.memo`. */
export type ApiKey = `${"method" | "route" | "field" | "value"} ${string}`;

/** Whether a version of lnd has a part of the API. */
export type ApiStatus = "present" | "deprecated" | "absent";

/** The release that represents each minor version, the oldest first: `0.17.5` … `master`. */
export const lndReleases: readonly string[] = releases;

/** The minor versions in the same order: `0.17` … `master`. */
export const lndVersions = releases.map((release) => release.replace(/\.\d+$/, ""));

/** The status of a part of the API in one of `lndVersions`. */
export function apiStatus(key: ApiKey, version: string): ApiStatus {
  const letter = apiHistory[key]?.[lndVersions.indexOf(version)];
  if (letter === "-") return "absent";
  return letter === "d" ? "deprecated" : "present";
}

/** Whether a part of the API is missing or deprecated in any version. */
export function hasApiHistory(key: ApiKey): boolean {
  return key in apiHistory;
}

/** The key of a method, from its gRPC path. */
export function methodKey(path: string): ApiKey {
  return `method ${path.slice(1).replace("/", ".")}`;
}
