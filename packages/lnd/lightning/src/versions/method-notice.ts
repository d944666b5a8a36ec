import type { MethodDefinition } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import {
  getApiEvents,
  type LndRelease,
  lndReleases,
  methodKey,
} from "@leaderlab/proto/lnd-history";
import { pathPattern } from "@leaderlab/rpc";
import { hasMethod } from "./as-version.ts";
import { methodReplacements } from "./replacements.ts";

/** A warning about a method that lnd has deprecated or removed. */
export interface MethodNotice {
  /** `removed` if this node's version no longer has the method. */
  readonly kind: "deprecated" | "removed";
  /** For example: "Removed in lnd 0.21. Use Router.SendPaymentV2." */
  readonly text: string;
}

/** Finds a method of any lnd version by its gRPC path or by a route such as `GET /v1/getinfo`. */
export function findMethod(name: string): MethodDefinition | undefined {
  const [verb, path = ""] = name.split(" ");
  const isRequested = (method: MethodDefinition) =>
    method.path === name ||
    method.bindings.some((rule) => rule.verb === verb && pathPattern(rule).matches(path));
  const methods = Object.values(lnd).flatMap((service) => Object.values(service.methods));
  return methods.find(isRequested);
}

/** Returns the warning for a call to `method` on a node of `release`, if there is one. */
export function methodNotice(
  method: MethodDefinition,
  release: LndRelease,
): MethodNotice | undefined {
  const { deprecated, removed: removedIn } = getApiEvents(methodKey(method.path));
  const replacement = methodReplacements[method.name]?.path ?? method.path;
  const advice =
    replacement === method.path ? "" : ` Use ${replacement.replace(/^.*\.(\w+)\//, "$1.")}.`;
  if (removedIn === undefined) {
    return deprecated === undefined
      ? undefined
      : { kind: "deprecated", text: `Deprecated.${advice}` };
  }
  return hasMethod(release, method.path)
    ? { kind: "deprecated", text: `Deprecated, and removed in lnd ${removedIn}.${advice}` }
    : { kind: "removed", text: `Removed in lnd ${removedIn}.${advice}` };
}

/** Returns the newest version before `release` that has `method`, if there is one. */
export function findOlderVersion(
  method: MethodDefinition,
  release: LndRelease,
): string | undefined {
  const older = lndReleases.slice(0, lndReleases.indexOf(release));
  return older.findLast((each) => hasMethod(each, method.path))?.version;
}
