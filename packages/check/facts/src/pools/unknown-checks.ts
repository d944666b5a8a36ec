import {
  checksLeaderProxy,
  formatPosition,
  type HttpCheck,
  isGrpcPort,
  isRestPort,
  type Notice,
  type PoolFacts,
  type ProxiedPool,
  type Unjudged,
} from "@leaderlab/check-model";
import { explainUnsupportedPattern } from "./health-check.ts";

/** Determines which program receives a health check: lnd, `leaderlab proxy` or something else. */
export function findCheckTarget(
  check: HttpCheck,
  { servers }: ProxiedPool,
): "lnd" | "leader-proxy" | "other" {
  if (checksLeaderProxy(check)) return "leader-proxy";
  const { path, port } = check;
  const checkedPort = port ?? servers[0]?.port;
  return path.startsWith("/v1/") || isRestPort(checkedPort) || isGrpcPort(checkedPort)
    ? "lnd"
    : "other";
}

/** Describes the directives that the rules skipped, each once even if it affects several pools. */
export function listUnevaluated(pools: readonly ProxiedPool[]): readonly Unjudged[] {
  const all = pools.flatMap(({ unevaluated = [] }) => unevaluated);
  const distinct = new Map(all.map((item) => [formatPosition(item.position), item]));
  return [...distinct.values()].map(({ name, remedy = "check a copy without it", ...rest }) => ({
    message: `${name} can change routing or health, and was not evaluated: ${remedy}`,
    ...rest,
    isExternal: true,
  }));
}

/** Returns a notice if a health check cannot be evaluated, such as one that targets another program. */
export function listUnknownCheckNotices({ pool }: PoolFacts): readonly Notice[] {
  const { check, subject } = pool;
  const { position } = check;
  const unsupported = check.kind === "http" ? explainUnsupportedPattern(check) : undefined;
  if (unsupported !== undefined) {
    const message = `${subject}: its health check cannot be evaluated (${unsupported}); simplify the pattern`;
    return [{ message, position }];
  }
  const targetsOtherProgram = check.kind === "http" && findCheckTarget(check, pool) === "other";
  if (check.kind !== "unknown" && !targetsOtherProgram) return [];
  const reason = check.kind === "unknown" ? check.reason : `asks another program for ${check.path}`;
  return [
    {
      message: `${subject} ${reason}, so leader detection cannot be verified: check a copy whose health check expects SERVER_ACTIVE from GET /v1/state`,
      position,
    },
  ];
}
