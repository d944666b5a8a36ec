import type { Rule } from "../../model/rule.ts";
import type { RuleId } from "../../model/rule-id.ts";
import { probeRules } from "../probes/probe-rules/all-probe-rules.ts";
import { rolloutRules } from "../rollouts/rollout-rules.ts";
import { entryRules } from "../route/entry-rules.ts";
import { routeRules } from "../route/route-rules.ts";
import { startRules } from "../starts/start-rules.ts";

const otherRules = {
  PROBE015: {
    family: "probe",
    severity: "error",
    title: "a Service in front of nodes without a readiness probe",
    reason:
      "A Kubernetes Service sends traffic to every pod that is ready, and a pod without a readiness probe is ready as soon as it runs. Standbys run and answer, but refuse almost every call.",
    advice:
      "Add a readiness probe with timeoutSeconds: 5 that asks for the state: timeout 4 lncli state | grep -q SERVER_ACTIVE.",
    example: {
      wrong: "containers: [{name: lnd, image: lightninglabs/lnd}]",
      right:
        'readinessProbe: {exec: {command: [sh, -c, "lncli state | grep -q SERVER_ACTIVE"]}, timeoutSeconds: 5}',
    },
  },
  PROBE024: {
    family: "probe",
    severity: "note",
    title: "a node without a probe",
    reason:
      "Without a readiness probe or healthcheck, a container counts as ready as soon as it runs. Clients then reach lnd while its wallet is still locked.",
    advice:
      "Add a readiness probe or healthcheck that may take 5 s: timeout 4 lncli state | grep -q SERVER_ACTIVE.",
    example: {
      wrong: "lnd: {image: lightninglabs/lnd}",
      right:
        'lnd:\n  image: lightninglabs/lnd\n  healthcheck: {test: ["CMD-SHELL", "lncli state | grep -q SERVER_ACTIVE"]}',
    },
  },
  PROXY001: {
    family: "proxy",
    severity: "error",
    title: "only the HTTP status of a backend is checked",
    reason:
      "lnd returns 200 for GET /v1/state in all six states, and a standby's ports are open too. A check of the status, of a connection, or of failed requests treats every node as the leader.",
    advice:
      'Match the body: `"state":"SERVER_ACTIVE"`. If the proxy cannot do that, put `leaderlab proxy` between it and the nodes.',
    example: {
      wrong: "option httpchk GET /v1/state",
      right: 'option httpchk GET /v1/state\nhttp-check expect string \'"state":"SERVER_ACTIVE"\'',
    },
  },
  PROXY002: {
    family: "proxy",
    severity: "warning",
    title: "a failed backend is removed more slowly than a standby takes over",
    reason:
      "A dead node keeps getting traffic until it reaches the proxy's failure threshold. The next node may lead as soon as the dead one's lease has expired: after 60 to 90 s with lnd's default TTL.",
    advice: "Check every second or two, and mark a node down after two or three failures.",
    example: {
      wrong: "default-server check inter 30s fall 3",
      right: "default-server check inter 1s fastinter 500ms fall 2",
    },
  },
  PROXY003: {
    family: "proxy",
    severity: "error",
    title: "open sessions stay on a backend that is down",
    reason:
      "A proxy that marks a node down sends it no new connections, but existing ones stay open. A leader that is paused (SIGSTOP, a paused machine) or cut off does not close its connections, so its clients hang and never switch to the new leader.",
    advice:
      "Close sessions when a node is marked down (HAProxy: `on-marked-down shutdown-sessions`; Envoy: `close_connections_on_host_health_failure`). nginx, Caddy and Traefik cannot do that: use `leaderlab proxy` as their backend.",
    example: {
      wrong: "server lnd-1 10.0.0.1:10009 check port 8080",
      right: "server lnd-1 10.0.0.1:10009 check port 8080 on-marked-down shutdown-sessions",
    },
  },
  PROXY004: {
    family: "proxy",
    severity: "error",
    title: "an idle timeout cuts SubscribeState",
    reason:
      "SubscribeState only sends a message when the state changes, and a leader can keep its state for days; SubscribeInvoices can be just as quiet. A proxy with an idle timeout cuts both. lnd's pings (once a minute) prevent that only if the proxy forwards TCP.",
    advice: "Allow streams to be idle for at least an hour, or better a day.",
    example: {
      wrong: "timeout server 50s",
      right: "timeout tunnel 24h",
    },
  },
  PROXY005: {
    family: "proxy",
    severity: "error",
    title: "a check with an HTTP method that lnd does not support",
    reason:
      "lnd's REST API supports GET and POST, and returns 501 for OPTIONS and HEAD. HAProxy's `option httpchk` uses OPTIONS by default, so every node is down.",
    advice: "Use GET.",
    example: {
      wrong: "option httpchk",
      right: "option httpchk GET /v1/state",
    },
  },
  PROXY006: {
    family: "proxy",
    severity: "error",
    title: "a check of a path that lnd does not have",
    reason:
      "lnd serves /v1/state but returns 404 for /v1/state/, and for paths such as / and /health. A proxy that gets 404 marks every node down.",
    advice: "Request /v1/state, without a slash at the end.",
    example: {
      wrong: "health_uri /v1/state/",
      right: "health_uri /v1/state",
    },
  },
  PROXY007: {
    family: "proxy",
    severity: "error",
    title: "a proxy that does not speak TLS with lnd, or rejects its certificate",
    reason:
      'lnd\'s ports speak TLS, with a self-signed certificate. Its REST port answers plain HTTP with 400 ("Client sent an HTTP request to an HTTPS server."), its gRPC port closes the connection, and a proxy that trusts only public CAs never connects. Plain HTTP to an lnd on the same machine is only a warning, because no-rest-tls allows it there.',
    advice:
      "Use TLS for requests and for health checks, and either skip verification or trust lnd's tls.cert.",
    example: {
      wrong: "server lnd-1 10.0.0.1:10009 check port 8080",
      right: "server lnd-1 10.0.0.1:10009 check check-ssl verify none port 8080",
    },
  },
  TIME001: {
    family: "time",
    severity: "error",
    title: "the session TTL can expire before the leader health check fails",
    reason:
      "A leader regularly checks whether it still leads, and stops when all attempts have failed. If its lease expires before that, the next node becomes leader while the old one is still serving (split brain), and has not even begun to shut down. Settings that pass this rule shorten split brain; TIME004 reports what remains.",
    advice:
      "Set cluster.leader-session-ttl above healthcheck.leader.interval + timeout × attempts + backoff × (attempts − 1); a longer TTL slows down failover after a crash, and more frequent checks cause needless failovers after short outages. `leaderlab timing` suggests compatible values.",
    example: {
      wrong: "cluster.leader-session-ttl=30",
      right: "cluster.leader-session-ttl=90",
    },
  },
  TIME002: {
    family: "time",
    severity: "error",
    title: "two nodes with one cluster.id",
    reason:
      "A node checks whether it leads by comparing the leader key's value with its own cluster.id. Two nodes with the same id both believe that they lead, forever. The default is the hostname, which images and clones share.",
    advice:
      "Give each node its own cluster.id. In a StatefulSet or Deployment, leave it out: each pod has its own hostname.",
    example: {
      wrong: "cluster.enable-leader-election=true",
      right: "cluster.enable-leader-election=true\ncluster.id=lnd-1",
    },
  },
  TIME003: {
    family: "time",
    severity: "note",
    title: "an etcd outage of less than a minute can cause split brain",
    reason:
      "After an etcd outage, gRPC's reconnect backoff can outlast a standby's session. lnd doesn't watch its session, so it can become leader although its election key has expired. `leaderlab scenario run three-leaders` shows how. A longer TTL tolerates longer outages, but slows down failover after a crash.",
    advice:
      "To tolerate an outage of a minute, set cluster.leader-session-ttl=180; failover after a crash then takes up to about 3 minutes.",
    example: {
      wrong: "cluster.leader-session-ttl=90",
      right: "cluster.leader-session-ttl=180",
    },
  },
  TIME004: {
    family: "time",
    severity: "note",
    title: "a partitioned leader keeps serving next to its successor",
    reason:
      "A leader that loses etcd notices at its next health check, and its shutdown then waits up to 65 s for etcd. Its lease can expire after two thirds of the TTL. The figure is the worst run of the search that `leaderlab timing` uses, with lnd's data in etcd.",
    advice:
      "A longer cluster.leader-session-ttl shortens it, but slows down failover after a crash. A shorter healthcheck.leader.interval also shortens it, but causes more needless failovers after short outages. `leaderlab timing --max-overlap` suggests values.",
    example: {
      wrong: "cluster.leader-session-ttl=180",
      right: "cluster.leader-session-ttl=180\nhealthcheck.leader.interval=45s",
    },
  },
  ...rolloutRules,
  ...startRules,
  ...entryRules,
  ...routeRules,
} as const satisfies { readonly [Id in RuleId]?: Rule };

const probeRulesById = Object.fromEntries<Rule>(
  probeRules.map((rule) => [rule.id, rule]),
) as Record<(typeof probeRules)[number]["id"], Rule>;

/** All rules, by id. */
export const ruleTable: { readonly [Id in RuleId]: Rule } = { ...probeRulesById, ...otherRules };
