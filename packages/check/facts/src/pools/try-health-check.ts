import type { NodePool } from "@leaderlab/check-held-nodes";
import {
  type HttpCheck,
  isGrpcPort,
  type Rejection,
  type TransportFailure,
} from "@leaderlab/check-model";
import { lndStates } from "@leaderlab/lnd-timing";
import {
  type CheckReply,
  type CheckRequest,
  isSuccessReply,
  passesHealthCheck,
  sendCheck,
  summarizeReply,
} from "./health-check.ts";

/** Why lnd may reject a health check, and the fix for each, in the order that lnd checks them. */
const corrections: readonly (readonly [
  Rejection["cause"] | "transport",
  (request: CheckRequest) => Partial<CheckRequest>,
])[] = [
  ["transport", () => ({ transport: "tls", targetsGrpcPort: false })],
  // This one helps only if the node has no-rest-tls.
  ["transport", () => ({ transport: "plain", targetsGrpcPort: false })],
  // HAProxy's default request is `OPTIONS /`, so the method and the path are corrected together.
  [
    "method",
    ({ method, path }) =>
      method === "GET" ? {} : { method: "GET", path: path === "/" ? "/v1/state" : path },
  ],
  ["macaroon", () => ({ hasMacaroon: true })],
  ["path", () => ({ path: "/v1/state" })],
];

/**
 * Sends a health check to a serving node, and corrects it until the node accepts it. A correction
 * counts as a cause only if it changes the reply, or replaces a method that no path accepts.
 */
export async function tryHealthCheck(check: HttpCheck, port: number | undefined, nodes: NodePool) {
  const node = await nodes.node("SERVER_ACTIVE");
  const { transport = "tls", path, hasMacaroon, requestPosition: position } = check;
  const method = check.method.toUpperCase();
  const targetsGrpcPort = isGrpcPort(port);
  let request: CheckRequest = { transport, method, path, hasMacaroon, targetsGrpcPort };
  let response = await sendCheck(request, node);
  let transportFailure: TransportFailure | undefined;
  const rejections: Rejection[] = [];
  for (const [cause, correct] of corrections) {
    if (isSuccessReply(response)) break;
    const corrected = { ...request, ...correct(request) };
    const next = await sendCheck(corrected, node);
    const reply = summarizeReply(response);
    const isCause =
      summarizeReply(next) !== reply || (cause === "method" && /^(?:HEAD|OPTIONS)$/.test(method));
    if (!isCause || (cause === "transport" && !isUnderstood(next))) continue;
    if (cause === "transport")
      transportFailure = { purpose: "health checks", transport, port, reply, position };
    else rejections.push({ cause, method: request.method, path: request.path, reply, position });
    [request, response] = [corrected, next];
  }
  return { transportFailure, rejections, accepted: request };
}

/** Returns whether a request got as far as lnd's REST API. Go answers plain HTTP on a TLS port with 400. */
const isUnderstood = (reply: CheckReply) => typeof reply !== "string" && reply.status !== 400;

/** Returns the states in which a check passes, or undefined if its pattern cannot be evaluated. */
export async function listPassingStates(
  check: HttpCheck,
  request: CheckRequest,
  nodes: NodePool,
): Promise<readonly string[] | undefined> {
  const states: string[] = [];
  try {
    for (const state of lndStates) {
      if (passesHealthCheck(check, await sendCheck(request, await nodes.node(state))))
        states.push(state);
    }
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
  return states;
}
