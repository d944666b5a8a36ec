import { apiHistory, releases } from "./gen/lnd-history.ts";

/**
 * Identifies an element of lnd's API, or a flag: `method lnrpc.Lightning.GetInfo`,
 * `route GET /v1/getinfo`, `field lnrpc.Invoice.memo`, `flag tor.v2`.
 */
export type ApiKey = `${"method" | "route" | "field" | "value" | "flag"} ${string}`;

/** The status of an API element in one release. */
export type ApiStatus = "present" | "deprecated" | "absent";

/** A tagged release of lnd. There is one object for each, so releases can be compared with `===`. */
export interface LndRelease {
  /** Such as `0.19.3`. */
  readonly version: string;
  /** The minor version: 19 for 0.19.3. */
  readonly minor: number;
  readonly patch: number;
}

/** Every release that leaderlab simulates, in order of version. */
export const lndReleases: readonly LndRelease[] = releases.map((version) => {
  const [, minor = 0, patch = 0] = version.split(".").map(Number);
  return { version, minor, patch };
});

const columns = new Map(releases.map((version, index) => [version, index]));

/** Returns the status of an API element in a release. */
export function apiStatus(key: ApiKey, { version }: LndRelease): ApiStatus {
  const letter = apiHistory[key]?.[columns.get(version) ?? -1];
  if (letter === "-") return "absent";
  return letter === "d" ? "deprecated" : "present";
}

/** Whether an API element is missing or deprecated in any release. */
export function hasApiHistory(key: ApiKey): boolean {
  return key in apiHistory;
}

/** The versions in which an API element changed. The first release of a minor version is written `0.19`. */
export type ApiEvents = { readonly [Event in "added" | "deprecated" | "removed"]?: string };

/** Returns when an API element was added, deprecated and removed. Backports are ignored. */
export function getApiEvents(key: ApiKey): ApiEvents {
  const letters = apiHistory[key] ?? "";
  const start = letters.search(/[^-]+-*$/);
  const name = (index: number) => releases[index]?.replace(/\.0$/, "");
  const added = start > 0 ? name(start) : undefined;
  const deprecated = name(letters.indexOf("d", start));
  const removed = name(letters.indexOf("-", start));
  return {
    ...(added && { added }),
    ...(deprecated && { deprecated }),
    ...(removed && { removed }),
  };
}

/** Returns the key of a method from its gRPC path. */
export function methodKey(path: string): ApiKey {
  return `method ${path.slice(1).replace("/", ".")}`;
}
