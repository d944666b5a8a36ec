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
import { explainRejections, explainStates } from "./explain-check.ts";

/** The health endpoints of `leaderlab proxy`, for which the status code alone is enough. */
const gatePaths = /^\/(leader|ready)$/;

/** Determines who answers a health check: lnd, `leaderlab proxy` (`gate`), or another program. */
export function findCheckTarget(
  { path, port }: HttpCheck,
  { servers }: ProxiedPool,
): "lnd" | "gate" | "other" {
  if (gatePaths.test(path)) return "gate";
  const asked = port ?? servers[0]?.port;
  return path.startsWith("/v1/") || isRestPort(asked) || isGrpcPort(asked) ? "lnd" : "other";
}

/**
 * Checks a health check's request. If a contract is given, also checks the states in which it
 * passes.
 */
export async function judgeCheck(
  check: HttpCheck,
  pool: ProxiedPool,
  nodes: PlayedNodes,
  contract: CheckContract | undefined,
): Promise<readonly BrokenRule[]> {
  const port = check.port ?? pool.servers[0]?.port;
  const { found, accepted } = await explainRejections(check, port, nodes);
  const severity = tlsSeverity(pool, port, check.transport);
  const refused = found.map((item) => (item.rule === "PROXY007" ? { ...item, severity } : item));
  if (contract === undefined) return refused;
  return [...refused, ...(await explainStates(check, accepted, { nodes, contract }))];
}

/** Plain HTTP to a local REST port is only a warning, because lnd can disable TLS there. */
function tlsSeverity({ servers }: ProxiedPool, port?: number, transport?: Transport): Severity {
  const isLocal = servers.every(({ host }) => /^(127\.|localhost$|::1$)/.test(host));
  return isLocal && transport === "plain" && !isGrpcPort(port) ? "warning" : "error";
}

/** Reports a TLS mismatch that makes lnd reject all of the proxy's traffic. */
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
