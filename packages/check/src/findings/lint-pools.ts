import { formatRoundedSeconds } from "@leaderlab/clock";
import { leaderDefaults } from "@leaderlab/lnd-timing";
import { getSharedNodePool } from "../harness/lab/node-pool.ts";
import type { NodePool } from "../harness/lab/simulated-node.ts";
import { explainUnsupportedPattern } from "../harness/proxies/health-check.ts";
import { leadsToLeaderProxy, lndPools } from "../model/deployment/lnd-pools.ts";
import {
  isTooShort,
  type PoolCheck,
  type ProxiedPool,
  peerPort,
} from "../model/deployment/proxied-pool.ts";
import type { Linted, LintSettings, Unjudged } from "../model/file-kind.ts";
import type { Finding, Notice } from "../model/finding.ts";
import { formatPosition } from "../model/format.ts";
import { findCheckTarget, lintHttpCheck, lintOddServers, lintTransport } from "./lint-requests.ts";
import type { RuleViolation } from "./rule-violation.ts";
import { createFinding } from "./rules/create-finding.ts";

type PoolResults = Pick<Linted, "findings" | "notices" | "unjudged" | "judged" | "nodes">;

/**
 * Applies the proxy rules to every backend pool that points at lnd. `flags` are the nodes' flags,
 * if known.
 */
export async function lintPools(
  pools: readonly ProxiedPool[],
  settings: LintSettings,
  flags: readonly string[] = [],
): Promise<PoolResults> {
  const lndBackends = lndPools(pools);
  const linted = await lintLndPools(lndBackends, settings, flags);
  const otherPools = pools.filter((pool) => !lndBackends.includes(pool));
  const skipped = otherPools.map(({ subject, position }) => ({
    message: `${subject} is not checked: it does not appear to point at lnd's gRPC or REST port`,
    position,
  }));
  return { ...linted, notices: [...skipped, ...linted.notices] };
}

/** Applies the proxy rules to pools that are known to point at lnd. */
export async function lintLndPools(
  lndBackends: readonly ProxiedPool[],
  settings: LintSettings,
  flags: readonly string[],
): Promise<PoolResults> {
  const directPools = lndBackends.filter((pool) => !leadsToLeaderProxy(pool));
  const nodes = Math.max(0, ...directPools.map(({ servers }) => servers.length));
  const nodePool = getSharedNodePool(flags);
  const findings: Finding[] = [];
  for (const pool of lndBackends) {
    const violations = await findViolations(pool, settings, nodePool);
    findings.push(...violations.map((item) => poolFinding(pool, item)));
  }
  // If the proxy has to find the leader itself, a health check that cannot be evaluated makes the
  // result inconclusive.
  const loadBalanced = directPools.filter(({ servers }) => servers.length > 1);
  return {
    findings,
    notices: [
      ...lndBackends.filter((pool) => !loadBalanced.includes(pool)).flatMap(noticeUnknownCheck),
      ...(nodes === 1 ? directPools.slice(0, 1).map(noticeSingleNode) : []),
    ],
    unjudged: [...loadBalanced.flatMap(noticeUnknownCheck), ...listUnevaluated(lndBackends)],
    judged: lndBackends.length,
    nodes: directPools.length === 0 ? undefined : nodes,
  };
}

/** Describes the directives that the rules skipped, each once even if it affects several pools. */
export function listUnevaluated(pools: readonly ProxiedPool[]): readonly Unjudged[] {
  const all = pools.flatMap(({ unevaluated = [] }) => unevaluated);
  const distinct = new Map(all.map((item) => [formatPosition(item.position), item]));
  return [...distinct.values()].map(({ name, remedy = "check a copy without it", ...rest }) => ({
    message: `${name} can change routing or health, and was not evaluated: ${remedy}`,
    ...rest,
  }));
}

function noticeSingleNode({ subject, position }: ProxiedPool): Notice {
  return { message: `${subject} names one node: there is nothing to fail over to`, position };
}

function poolFinding(
  { subject, fixes }: ProxiedPool,
  { rule, ...violation }: RuleViolation,
): Finding {
  return createFinding(rule, { ...violation, ...fixes[rule], subject });
}

async function findViolations(
  pool: ProxiedPool,
  { contract }: LintSettings,
  nodes: NodePool,
): Promise<readonly RuleViolation[]> {
  const { check, leak } = pool;
  // Leader detection only matters if there are several servers and they are not `leaderlab proxy`.
  const isLoadBalanced = pool.servers.length > 1 && !leadsToLeaderProxy(pool);
  const transport = await lintTransport(pool, nodes);
  const requests =
    check.kind === "http" && findCheckTarget(check, pool) === "lnd"
      ? await lintHttpCheck(check, pool, nodes, isLoadBalanced ? contract : undefined)
      : [];
  return [
    ...transport,
    // If neither traffic nor health checks use TLS, report that only once.
    ...requests.filter(({ rule }) => transport.length === 0 || rule !== "PROXY007"),
    ...(await lintOddServers(pool, nodes)),
    ...(isLoadBalanced
      ? [
          ...(await lintNonHttpCheck(check, nodes)),
          ...(leak === undefined ? [] : [{ rule: "PROXY001" as const, ...leak }]),
          ...lintDetectionTime(pool),
          ...lintOpenSessions(pool),
        ]
      : []),
    ...lintIdleTimeouts(pool),
  ];
}

/** Evaluates a health check that sends no HTTP request to lnd, such as a TCP or passive check. */
async function lintNonHttpCheck(
  check: PoolCheck,
  nodes: NodePool,
): Promise<readonly RuleViolation[]> {
  const { kind, position } = check;
  if (kind === "tcp" && check.port === peerPort) {
    const standby = await nodes.node("WAITING_TO_START");
    if (!standby.connects(check.port)) return [];
  }
  const messages: { readonly [kind: string]: string } = {
    none: "there is no health check to identify the leader",
    passive: "servers are only judged by failed requests, and a standby answers too",
    tcp: "the check only opens a connection, and a standby's ports are open too",
  };
  if (kind === "grpc") {
    const message = "the check calls grpc.health.v1, which lnd does not have: every server is down";
    return [{ rule: "PROBE011", position, message }];
  }
  const message = messages[kind];
  return message === undefined ? [] : [{ rule: "PROXY001", position, message }];
}

function lintDetectionTime(pool: ProxiedPool): readonly RuleViolation[] {
  const { detectMs, detectPosition, detectFormula, position } = pool;
  // A standby can take over as soon as the dead leader's lease expires.
  const { ttlSeconds } = leaderDefaults;
  const ttlMs = ttlSeconds * 1000;
  // The last keep-alive was at most a third of the TTL ago.
  const earliestFailoverMs = ttlMs - ttlMs / 3;
  if (detectMs === undefined || detectMs <= earliestFailoverMs) return [];
  const formula = detectFormula === undefined ? "" : ` (${detectFormula})`;
  const message =
    `a dead server is removed after ${formatRoundedSeconds(detectMs, 1)}${formula}, but the next one may lead after ` +
    `${formatRoundedSeconds(earliestFailoverMs, 1)} (session TTL ${ttlSeconds} s less a keep-alive)`;
  return [{ rule: "PROXY002", message, position: detectPosition ?? position }];
}

function lintOpenSessions({ cutsSessions, servers, check }: ProxiedPool): readonly RuleViolation[] {
  if (cutsSessions) return [];
  const message =
    "open connections to a server that is marked down stay open, so a stream to a paused leader hangs";
  const server = servers.find((item) => item.cutsSessions !== true);
  return [{ rule: "PROXY003", message, position: server?.position ?? check.position }];
}

function lintIdleTimeouts({ idleLimits }: ProxiedPool): readonly RuleViolation[] {
  return idleLimits.flatMap((limit): readonly RuleViolation[] => {
    const { name, ms, position, passesPings } = limit;
    if (!isTooShort(limit) || position === undefined) return [];
    const message =
      `${name} cuts SubscribeState after ${formatRoundedSeconds(ms, 1)} without a message` +
      (passesPings ? ", and lnd pings only once a minute" : ": a leader keeps its state for days");
    return [{ rule: "PROXY004", message, position }];
  });
}

/**
 * Returns a notice if the health check cannot be evaluated, for example because another program
 * answers it.
 */
function noticeUnknownCheck(pool: ProxiedPool): readonly Notice[] {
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
