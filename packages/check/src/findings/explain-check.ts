import { lndStates } from "../model/check-report.ts";
import { type HttpCheck, isGrpcPort } from "../model/deployment/proxied-pool.ts";
import type { LintSettings } from "../model/file-kind.ts";
import type { RuleId } from "../model/rule-id.ts";
import type { PlayedNodes } from "../play/lab/played-node.ts";
import {
  type CheckRequest,
  isAnswered,
  passesWith,
  sendCheck,
  summarizeReply,
} from "../play/proxies/play-check.ts";
import type { BrokenRule } from "./broken-rule.ts";

/** A reason why lnd refuses a request, found by changing that and asking again. */
interface Refusal {
  readonly rule: RuleId;
  /** The request without the fault; undefined when it does not have it. */
  without(request: CheckRequest): CheckRequest | undefined;
  /** What is wrong, before ": every server is down". */
  describe(request: CheckRequest, reply: string): string;
}

/** In the order in which lnd notices them. */
const refusals: readonly Refusal[] = [
  {
    rule: "PROXY007",
    without: (request) =>
      request.transport === "tls" && !request.isToGrpc
        ? undefined
        : { ...request, transport: "tls", isToGrpc: false },
    describe: ({ transport, isToGrpc }, reply) => {
      if (isToGrpc) return "the check sends HTTP requests to lnd's gRPC port";
      return transport === "plain"
        ? `the check uses plain HTTP, and lnd returns ${reply}`
        : "the check trusts only public CAs, and lnd's certificate is self-signed";
    },
  },
  {
    rule: "PROXY005",
    // HAProxy's own request is OPTIONS /: both are fixed at once.
    without: ({ path, ...request }) =>
      request.method === "GET"
        ? undefined
        : { ...request, method: "GET", path: path === "/" ? "/v1/state" : path },
    describe: ({ method, path }, reply) =>
      `the check requests ${method} ${path}, for which lnd returns ${reply}`,
  },
  {
    rule: "PROBE010",
    without: (request) => (request.hasMacaroon ? undefined : { ...request, hasMacaroon: true }),
    describe: ({ path }) => `${path} needs a macaroon, which the check does not send`,
  },
  {
    rule: "PROXY006",
    without: (request) =>
      request.path === "/v1/state" ? undefined : { ...request, path: "/v1/state" },
    describe: ({ path }, reply) => `lnd returns ${reply} for ${path}`,
  },
];

/** Why lnd refuses a check's request, and the request as it would be accepted. */
export async function explainRefusals(
  check: HttpCheck,
  port: number | undefined,
  nodes: PlayedNodes,
): Promise<{ readonly found: readonly BrokenRule[]; readonly accepted: CheckRequest }> {
  const serving = await nodes.node("SERVER_ACTIVE");
  const { transport = "tls", method, path, hasMacaroon, requestPosition: position } = check;
  let request: CheckRequest = {
    ...{ transport, method: method.toUpperCase(), path, hasMacaroon },
    isToGrpc: isGrpcPort(port),
  };
  let reply = await sendCheck(request, serving);
  const found: BrokenRule[] = [];
  for (const { rule, without, describe } of refusals) {
    const other = without(request);
    if (other === undefined || isAnswered(reply)) continue;
    const next = await sendCheck(other, serving);
    if (summarizeReply(next) === summarizeReply(reply)) continue;
    const message = `${describe(request, summarizeReply(reply))}: every server is down`;
    found.push({ rule, message, position, severity: "error" });
    [request, reply] = [other, next];
  }
  return { found, accepted: request };
}

/** What is wrong with the states in which a check passes, when its request is accepted. */
export async function explainStates(
  check: HttpCheck,
  request: CheckRequest,
  { nodes, contract }: Pick<LintSettings, "contract"> & { readonly nodes: PlayedNodes },
): Promise<readonly BrokenRule[]> {
  const { position, bodies } = check;
  const passed: string[] = [];
  try {
    for (const state of lndStates) {
      if (passesWith(check, await sendCheck(request, await nodes.node(state)))) passed.push(state);
    }
  } catch (error) {
    if (error instanceof SyntaxError) return [];
    throw error;
  }
  const what = bodies.map(({ pattern }) => pattern).join(", ") || "the status";
  if (passed.length === 0) {
    const rule = /"?State"?/.test(what) ? "PROBE001" : "PROXY001";
    return [{ rule, position, message: `${what} does not match lnd's response in any state` }];
  }
  if (passed.includes("WAITING_TO_START")) {
    const message =
      bodies.length === 0
        ? "only the HTTP status is checked, and a standby returns 200 too"
        : `${what} also matches a standby's response (WAITING_TO_START)`;
    return [{ rule: "PROXY001", position, message }];
  }
  const early = passed.filter((state) => state !== "SERVER_ACTIVE");
  if (contract === "leader" || early.length === 0) return [];
  const message = `${what} also matches in ${early.join(", ")}, before lnd serves`;
  return [{ rule: "PROBE012", position, message }];
}
