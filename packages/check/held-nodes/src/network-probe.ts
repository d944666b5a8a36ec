import { getUrlPort, type HeldState, heldStates, type ProbeAction } from "@leaderlab/check-model";
import type { NodePool, SimulatedNode } from "./simulated-node.ts";

/** A probe that the kubelet performs itself: httpGet, tcpSocket or grpc. */
export type NetworkAction = Exclude<ProbeAction, { kind: "exec" }>;

/** The result of a network probe. `detail` says what it saw, or why it failed. */
export interface NetworkOutcome {
  readonly isSuccess: boolean;
  readonly detail: string;
  /** The status of an httpGet probe's last response, if it got one. */
  readonly status?: number;
  /** Whether the request got no complete response before the probe's timeout. */
  readonly hasTimedOut?: boolean;
}

export async function runNetworkProbeInAllStates(
  configuredAction: NetworkAction,
  nodes: NodePool,
): Promise<ReadonlyMap<HeldState, NetworkOutcome>> {
  const servingNode = await nodes.node("SERVER_ACTIVE");
  // If lnd does not listen on the probe's port, assume that unread configuration moves it there.
  const defaultPort =
    configuredAction.kind === "http" ? servingNode.ports.rest : servingNode.ports.rpc;
  const action = {
    ...configuredAction,
    port: servingNode.connects(configuredAction.port) ? configuredAction.port : defaultPort,
  };
  const outcomes = new Map<HeldState, NetworkOutcome>();
  for (const state of heldStates) {
    outcomes.set(state, await runNetworkProbe(action, await nodes.node(state)));
  }
  return outcomes;
}

/** Runs a network probe against an in-memory node, as the kubelet does. */
export async function runNetworkProbe(
  action: NetworkAction,
  node: Pick<SimulatedNode, "connects" | "rest">,
): Promise<NetworkOutcome> {
  const { kind, port } = action;
  if (!node.connects(port)) return failed("connection refused");
  if (kind === "tcp") return { isSuccess: true, detail: "connected" };
  // The kubelet's gRPC probes use plaintext, and lnd's port requires TLS.
  if (kind === "grpc") return failed("the port has TLS, and the kubelet's grpc probes do not");
  return runHttpGet(action, node);
}

/** The kubelet's limit. */
const maxRedirects = 10;
const defaultHeaders = { "user-agent": "kube-probe/1.36", accept: "*/*", connection: "close" };
const failureMessages = { refused: "connection refused", garbage: "not HTTP" };
const timedOut: NetworkOutcome = { isSuccess: false, detail: "no response", hasTimedOut: true };

/**
 * Sends a GET as the kubelet does: 200 to 399 is success, a redirect to the same host is followed,
 * and one to another host counts as success. Mirrors: Kubernetes pkg/probe/http.
 */
async function runHttpGet(
  { scheme, port, path, headers }: Extract<ProbeAction, { kind: "http" }>,
  node: Pick<SimulatedNode, "rest">,
): Promise<NetworkOutcome> {
  const probeHeaders = Object.fromEntries(
    headers.map(([name, value]) => [name.toLowerCase(), value]),
  );
  let url = new URL(`${scheme}://127.0.0.1:${port}`);
  const [, pathname = "", query = ""] = /^([^?]*)(\?.*)?$/s.exec(path) ?? [];
  url.pathname = pathname;
  url.search = query;
  for (let redirects = 0; redirects <= maxRedirects; redirects++) {
    const isTls = url.protocol === "https:";
    const reply = await node.rest({
      isTls,
      port: getUrlPort(url),
      method: "GET",
      path: `${url.pathname}${url.search}`,
      headers: Object.entries({ ...defaultHeaders, ...probeHeaders }),
      body: "",
    });
    if (reply === "silent") return timedOut;
    if (typeof reply === "string") return failed(failureMessages[reply]);
    // The kubelet reads the whole body, so it times out on a stream.
    if (reply.tookMs === Number.POSITIVE_INFINITY) return timedOut;
    const { status } = reply;
    const location = reply.headers.find(([name]) => name.toLowerCase() === "location")?.[1];
    if (location === undefined || ![301, 302, 303, 307, 308].includes(status)) {
      const detail = `HTTP ${status} ${reply.body}`.trim();
      return { isSuccess: status >= 200 && status < 400, detail, status };
    }
    const target = new URL(location, url);
    if (target.hostname !== url.hostname) {
      const detail = `HTTP ${status}, redirected to ${target.hostname}, not followed`;
      return { isSuccess: true, detail };
    }
    url = target;
  }
  return failed(`stopped after ${maxRedirects} redirects`);
}

const failed = (detail: string): NetworkOutcome => ({ isSuccess: false, detail });
