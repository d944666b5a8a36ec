import type { Impact, RequirementId, RuleId, TrafficKind } from "@leaderlab/check-model";
import { streamImpact } from "../rules/proxy/idle-timeout.ts";

/**
 * The rule under which a missed requirement is reported, if no rule has found its cause in the file.
 * The run has then only seen the effect, so the advice says where to look, not what to add.
 */
interface ProxyCause {
  readonly rule: RuleId;
  /** The impact if the requirement does not fail its scenario. Default: the rule's. */
  readonly impact?: Impact;
  /** Default: the rule's. */
  readonly advice?: string;
}

const delay: ProxyCause = {
  rule: "PROXY002",
  advice:
    "Look for the interval, timeout, threshold or retry period in the proxy that takes this long.",
};

const wrongHealthCheck: ProxyCause = {
  rule: "PROXY001",
  advice:
    "Look at how the proxy picks a node: only the one whose /v1/state contains SERVER_ACTIVE may get requests, and a health check that hangs must time out. Also check that it dials the addresses of the simulated nodes.",
};

const bypassedHealthCheck: ProxyCause = {
  rule: "PROXY001",
  advice:
    "No rule finds a mistake in the health check. Look for a setting that bypasses it, or that answers in lnd's place, such as a backup server, an access rule, a redirect or a cache. Also look for one that avoids a node for long after a failed request, such as Caddy's `fail_duration`.",
};

const unreachableNode: ProxyCause = {
  rule: "PROXY010",
  advice:
    "Look at the protocol that the listener and the backend speak, at a health check that fails, and for a rule that answers in lnd's place. gRPC needs HTTP/2 on both sides.",
};

const idleTimeout: ProxyCause = {
  rule: "PROXY004",
  impact: streamImpact,
  advice:
    "Look for a timeout on idle connections, on the time until a response begins, or on the whole request or response.",
};

const otherIdleTimeout: ProxyCause = {
  ...idleTimeout,
  advice: `${idleTimeout.advice} A two-way stream is a request that never ends, so set Traefik's \`respondingTimeouts.readTimeout\` or Envoy's \`request_timeout\` to 0s.`,
};

const trafficAdvice: { readonly [Kind in TrafficKind]: string } = {
  writes: "Look for a rule that restricts methods or paths, or that drops a request's body.",
  deletes: "lnd's REST API closes channels with DELETE. Look for a rule that restricts methods.",
  subservers:
    "lnd's subservers have gRPC packages of their own, and REST paths under /v2. Look for a rule that routes only some paths.",
  "large-requests":
    "Look for a limit on a request's body, such as nginx's `client_max_body_size` or Caddy's `max_size`.",
  "large-responses":
    "Look for a setting that limits or buffers a response, or for a rewrite that drops the query string.",
  "error-messages":
    "Apps tell from lnd's error whether an invoice or payment exists. Look for a setting that replaces error responses, such as nginx's `proxy_intercept_errors`.",
  subscriptions:
    "Look for a setting that compresses or buffers responses, or that restricts paths.",
  "two-way-streams":
    "ChannelAcceptor and HtlcInterceptor are requests that never end. Look for a setting that buffers requests or limits their size, such as nginx's `client_max_body_size`, which is 1 MiB by default.",
  "web-sockets":
    "A WebSocket needs HTTP/1.1 to lnd, and the headers Upgrade, Connection and Sec-WebSocket-Protocol. Browsers send the macaroon in the last of them. Look for a setting that drops one, or that rejects such a request.",
};

const causes: { readonly [Id in RequirementId]?: ProxyCause } = {
  ...Object.fromEntries(
    Object.entries(trafficAdvice).map(([kind, advice]) => [kind, { rule: "PROXY010", advice }]),
  ),
  "fails-fast": delay,
  "closes-streams": {
    rule: "PROXY003",
    advice:
      "Look at what the proxy does with open connections when a node stops responding. Envoy's HTTP routes need `connection_keepalive: { interval: 6s, timeout: 2s }` in the cluster's `http2_protocol_options`. If the proxy cannot close them, put `leaderlab proxy` between it and the nodes.",
  },
  "idle-streams": idleTimeout,
  "other-idle-streams": otherIdleTimeout,
  "streams-start": {
    rule: "PROXY004",
    advice:
      "Look for a setting that buffers or compresses responses, such as nginx's `proxy_buffering` or Traefik's `buffering` middleware.",
  },
  "streams-allowed": {
    rule: "PROXY010",
    advice: "Look for a rule that restricts paths, or that answers in lnd's place.",
  },
  "single-leader": {
    rule: "TIME004",
    advice: "Keep clients on one node, as the configurations from `leaderlab generate` do.",
  },
  "no-proxy-header": {
    rule: "PROXY007",
    advice:
      "lnd does not speak the PROXY protocol. Remove HAProxy's `send-proxy` or `send-proxy-v2`, or nginx's or Caddy's `proxy_protocol`, from the connections to lnd.",
  },
  "known-paths": {
    rule: "PROXY010",
    advice:
      "lnd's REST paths begin with /v1 or /v2. Look for a prefix that the proxy does not strip, or a path that it adds.",
  },
  "writes-once": { rule: "PROXY008" },
  "passes-macaroon": { rule: "PROXY009" },
  "own-macaroon": {
    rule: "PROXY009",
    impact: { consequence: "broken-calls", uncertainty: { condition: "lnd requires macaroons" } },
    advice: "If that call is a health check, request /v1/state instead, which needs no macaroon.",
  },
};

interface RunSummary {
  /** Whether the proxy only missed a time limit, and then recovered. */
  readonly isDelay: boolean;
  /** Whether requests did not reach the leader even without a fault. */
  readonly isMisrouted: boolean;
  /** Whether the rules have read the proxy's configuration. */
  readonly hasFile: boolean;
  /** Whether the proxy has only one backend, so that it need not find a leader. */
  readonly hasOneNode: boolean;
}

export function findProxyCause(id: RequirementId | undefined, run: RunSummary): ProxyCause {
  const misrouting = run.hasFile ? bypassedHealthCheck : wrongHealthCheck;
  // A stream cannot start through a proxy that passes no request to the leader.
  const isAboutStart = id === "streams-start" || id === "streams-allowed";
  const cause = isAboutStart && run.isMisrouted ? undefined : id && causes[id];
  if (run.isDelay && id !== "single-leader") return delay;
  return cause ?? (run.hasOneNode ? unreachableNode : misrouting);
}
