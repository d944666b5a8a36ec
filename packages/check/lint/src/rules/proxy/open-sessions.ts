import type { CheckRule } from "../rule.ts";

/** PROXY003: a paused leader closes no connections, so the proxy has to. */
export const openSessions: CheckRule = {
  id: "PROXY003",
  family: "proxy",
  impact: { consequence: "standby-traffic" },
  title: "open sessions stay on a backend that is down",
  reason:
    "A proxy that marks a node down sends it no new connections, but existing ones stay open. A leader that is paused (SIGSTOP, a paused machine) or cut off does not close its connections, so its clients hang and never switch to the new leader.",
  advice:
    "Close sessions when a node is marked down (HAProxy: `on-marked-down shutdown-sessions`; Envoy: `close_connections_on_host_health_failure`). nginx, Caddy and Traefik cannot do that: use `leaderlab proxy` as their backend. For them, this is a note until a run shows that streams hang.",
  example: {
    wrong: "server lnd-1 10.0.0.1:10009 check port 8080",
    right: "server lnd-1 10.0.0.1:10009 check port 8080 on-marked-down shutdown-sessions",
  },
  explainsRequirements: ["fails-fast", "closes-streams"],
  check: {
    *pool({ pool: { cutsSessions, cannotCloseConnections, servers, check }, isLoadBalanced }) {
      if (!isLoadBalanced || cutsSessions) return;
      const message =
        "open connections to a server that is marked down stay open, so a stream to a paused leader hangs";
      const server = servers.find((item) => item.cutsSessions !== true);
      const impact = cannotCloseConnections ? ({ consequence: "unavoidable" } as const) : undefined;
      yield { message, impact, position: server?.position ?? check.position };
    },
  },
};
