import type { NodePool } from "../harness/lab/simulated-node.ts";
import {
  type CheckRequest,
  isSuccessReply,
  passesWith,
  sendCheck,
  summarizeReply,
} from "../harness/proxies/health-check.ts";
import { lndStates } from "../model/check-report.ts";
import { type HttpCheck, isGrpcPort } from "../model/deployment/proxied-pool.ts";
import type { LintSettings } from "../model/file-kind.ts";
import type { RuleId } from "../model/rule-id.ts";
import type { RuleViolation } from "./rule-violation.ts";

/**
 * A possible reason why lnd rejects a health check. It is confirmed by correcting the request and
 * retrying.
 */
interface Rejection {
  readonly rule: RuleId;
  /** Returns the corrected request, or undefined if the request does not have this problem. */
  correct(request: CheckRequest): CheckRequest | undefined;
  /** Describes the problem. The caller appends ": every server is down". */
  describe(request: CheckRequest, reply: string): string;
}

/** Listed in the order in which lnd runs into them. */
const rejections: readonly Rejection[] = [
  {
    rule: "PROXY007",
    correct: (request) =>
      request.transport === "tls" && !request.targetsGrpcPort
        ? undefined
        : { ...request, transport: "tls", targetsGrpcPort: false },
    describe: ({ transport, targetsGrpcPort }, reply) => {
      if (targetsGrpcPort) return "the check sends HTTP requests to lnd's gRPC port";
      return transport === "plain"
        ? `the check uses plain HTTP, and lnd returns ${reply}`
        : "the check trusts only public CAs, and lnd's certificate is self-signed";
    },
  },
  {
    rule: "PROXY005",
    // HAProxy's default request is `OPTIONS /`, so correct the method and the path together.
    correct: ({ path, ...request }) =>
      request.method === "GET"
        ? undefined
        : { ...request, method: "GET", path: path === "/" ? "/v1/state" : path },
    describe: ({ method, path }, reply) =>
      `the check requests ${method} ${path}, for which lnd returns ${reply}`,
  },
  {
    rule: "PROBE010",
    correct: (request) => (request.hasMacaroon ? undefined : { ...request, hasMacaroon: true }),
    describe: ({ path }) => `${path} needs a macaroon, which the check does not send`,
  },
  {
    rule: "PROXY006",
    correct: (request) =>
      request.path === "/v1/state" ? undefined : { ...request, path: "/v1/state" },
    describe: ({ path }, reply) => `lnd returns ${reply} for ${path}`,
  },
];

/**
 * Finds every reason why lnd rejects a health check, and returns them with a request that lnd
 * accepts.
 */
export async function explainRejections(
  check: HttpCheck,
  port: number | undefined,
  nodes: NodePool,
): Promise<{ readonly found: readonly RuleViolation[]; readonly accepted: CheckRequest }> {
  const activeNode = await nodes.node("SERVER_ACTIVE");
  const { transport = "tls", method, path, hasMacaroon, requestPosition: position } = check;
  let request: CheckRequest = {
    transport,
    method: method.toUpperCase(),
    path,
    hasMacaroon,
    targetsGrpcPort: isGrpcPort(port),
  };
  let reply = await sendCheck(request, activeNode);
  const found: RuleViolation[] = [];
  for (const { rule, correct, describe } of rejections) {
    const corrected = correct(request);
    if (corrected === undefined || isSuccessReply(reply)) continue;
    const next = await sendCheck(corrected, activeNode);
    if (summarizeReply(next) === summarizeReply(reply)) continue;
    const message = `${describe(request, summarizeReply(reply))}: every server is down`;
    found.push({ rule, message, position, severity: "error" });
    [request, reply] = [corrected, next];
  }
  return { found, accepted: request };
}

/**
 * Sends an accepted request in every wallet state, and reports the states in which the check gives
 * the wrong result.
 */
export async function explainStates(
  check: HttpCheck,
  request: CheckRequest,
  { nodes, contract }: Pick<LintSettings, "contract"> & { readonly nodes: NodePool },
): Promise<readonly RuleViolation[]> {
  const { position, bodies } = check;
  const passingStates: string[] = [];
  try {
    for (const state of lndStates) {
      if (passesWith(check, await sendCheck(request, await nodes.node(state))))
        passingStates.push(state);
    }
  } catch (error) {
    if (error instanceof SyntaxError) return [];
    throw error;
  }
  const matcher = bodies.map(({ pattern }) => pattern).join(", ") || "the status";
  if (passingStates.length === 0) {
    const rule = /"?State"?/.test(matcher) ? "PROBE001" : "PROXY001";
    return [{ rule, position, message: `${matcher} does not match lnd's response in any state` }];
  }
  if (passingStates.includes("WAITING_TO_START")) {
    const message =
      bodies.length === 0
        ? "only the HTTP status is checked, and a standby returns 200 too"
        : `${matcher} also matches a standby's response (WAITING_TO_START)`;
    return [{ rule: "PROXY001", position, message }];
  }
  const earlyStates = passingStates.filter((state) => state !== "SERVER_ACTIVE");
  if (contract === "leader" || earlyStates.length === 0) return [];
  const message = `${matcher} also matches in ${earlyStates.join(", ")}, before lnd serves`;
  return [{ rule: "PROBE012", position, message }];
}
