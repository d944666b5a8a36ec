import type { CheckContract } from "../model/check-report.ts";
import {
  type HttpCheck,
  isGrpcPort,
  isRestPort,
  type ProxiedPool,
  type Transport,
} from "../model/deployment/proxied-pool.ts";
import type { Severity } from "../model/rule.ts";
import type { PlayedNodes } from "../play/lab/played-node.ts";
import { isAnswered, sendCheck, summarizeReply } from "../play/proxies/play-check.ts";
import type { BrokenRule } from "./broken-rule.ts";
import { explainRefusals, explainStates } from "./explain-check.ts";

/** The paths of leader-proxy's own endpoints, where the status alone is enough. */
const gatePaths = /^\/(leader|ready)$/;

/** Whether a check's request reaches lnd, `leaderlab proxy`, or another program beside it. */
export function askedBy(
  { path, port }: HttpCheck,
  { servers }: ProxiedPool,
): "lnd" | "gate" | "other" {
  if (gatePaths.test(path)) return "gate";
  const asked = port ?? servers[0]?.port;
  return path.startsWith("/v1/") || isRestPort(asked) || isGrpcPort(asked) ? "lnd" : "other";
}

/** What is wrong with a check's request, and, if the pool chooses among nodes, with the states in which it passes. */
export async function judgeCheck(
  check: HttpCheck,
  pool: ProxiedPool,
  nodes: PlayedNodes,
  contract: CheckContract | undefined,
): Promise<readonly BrokenRule[]> {
  const port = check.port ?? pool.servers[0]?.port;
  const { found, accepted } = await explainRefusals(check, port, nodes);
  const severity = tlsSeverity(pool, port, check.transport);
  const refused = found.map((one) => (one.rule === "PROXY007" ? { ...one, severity } : one));
  if (contract === undefined) return refused;
  return [...refused, ...(await explainStates(check, accepted, { nodes, contract }))];
}

/** lnd can be told to do without TLS for REST, on its own machine. */
function tlsSeverity({ servers }: ProxiedPool, port?: number, transport?: Transport): Severity {
  const isLocal = servers.every(({ host }) => /^(127\.|localhost$|::1$)/.test(host));
  return isLocal && transport === "plain" && !isGrpcPort(port) ? "warning" : "error";
}

/** Whether lnd refuses all requests because of how the proxy connects. */
export async function judgeTransport(
  pool: ProxiedPool,
  nodes: PlayedNodes,
): Promise<readonly BrokenRule[]> {
  const { transport, servers } = pool;
  const [first] = servers;
  const isToGrpc = isGrpcPort(first?.port);
  if (transport === undefined || transport === "tls") return [];
  if (!isToGrpc && !isRestPort(first?.port)) return [];
  const request = { transport, isToGrpc, method: "GET", path: "/v1/state", hasMacaroon: false };
  const reply = await sendCheck(request, await nodes.node("SERVER_ACTIVE"));
  if (isAnswered(reply)) return [];
  const reason = isToGrpc
    ? "lnd's gRPC port speaks only TLS"
    : `lnd returns ${summarizeReply(reply)}`;
  const message =
    transport === "plain"
      ? `requests are sent without TLS, and ${reason}`
      : "lnd's certificate is self-signed, and the proxy trusts only public CAs: no request reaches lnd";
  const position = pool.transportPosition ?? first?.position ?? pool.position;
  const severity = tlsSeverity(pool, first?.port, transport);
  return [{ rule: "PROXY007", message, position, severity }];
}
