import {
  type Protocol,
  protocolNames,
  type Requirement,
  type SourceText,
} from "@leaderlab/check-model";
import type { NodeTap } from "./node-tap.ts";
import { ProxyError } from "./proxy-error.ts";
import { requirement } from "./requirement.ts";

/** A protocol over which no request reached lnd. */
export interface MissingRoute {
  readonly protocol: Protocol;
  /** What the clients got instead. */
  readonly failures: readonly string[];
  /** Whether the listener also leads to other programs, which do not run in the lab. */
  readonly isShared: boolean;
}

/** Matches a redirect or a refusal, as REST and gRPC clients report it. 400 is what a wrong protocol gets. */
const refusal = /(?:^|HTTP status code )(?!400)[34]\d\d\b/;
const lndNotFound = /^404 \{"code": ?5\b/;
/** Matches a path of lnd's API other than the health check's. A file with one may publish only that. */
const singleMethod = /\/v[12]\/(?!state\b)\w/;

/**
 * Returns the requirement that a proxy misses if the run has shown why no request reaches lnd, or
 * undefined if the scenarios have to show it. Throws a ProxyError if the proxy may only be turning the
 * lab's clients away, which is inconclusive.
 */
export function explainNoRoute(
  { protocol, failures, isShared }: MissingRoute,
  seen: NodeTap["seen"],
  { file, text }: SourceText,
): Requirement | undefined {
  const allFail = `every call over ${protocolNames[protocol]} fails`;
  if (seen.hasProxyHeader) {
    const cause = `${allFail}, and the proxy's connections to lnd begin with a header of the PROXY protocol`;
    const name = "lnd gets no PROXY protocol";
    return { ...requirement("no-proxy-header", name, [cause], ""), protocol };
  }
  if (failures.some((detail) => lndNotFound.test(detail)) && !singleMethod.test(text)) {
    const cause = `${allFail}, because lnd answers 404 to the path that the proxy sends for /v1/getinfo`;
    return { ...requirement("known-paths", "lnd gets its own paths", [cause], ""), protocol };
  }
  const mayBeTurnedAway =
    failures.every((detail) => refusal.test(detail)) ||
    failures.some((detail) => lndNotFound.test(detail)) ||
    (isShared && !seen.hasData);
  if (!mayBeTurnedAway) return undefined;
  const status = /(?:^|HTTP status code )([1-5]\d\d)\b/.exec(failures[0] ?? "")?.[1];
  const result = status === undefined ? "fails" : `gets HTTP status ${status}`;
  throw new ProxyError(
    `${file}: GetInfo over ${protocolNames[protocol]} ${result}, and no host name or path in the file leads to it. If clients need a token, or may call only some methods, check a copy without that rule`,
  );
}
