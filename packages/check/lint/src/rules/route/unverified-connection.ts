import { type Facts, isOnHost, listUnverifiedServers } from "@leaderlab/check-facts";
import type { ProxiedPool } from "@leaderlab/check-model";
import type { CheckRule } from "../rule.ts";
import { checkMainnetNodes, isOnMainnet } from "./mainnet-nodes.ts";

const orAccept =
  'If the network already authenticates and encrypts, as WireGuard does, write "# leaderlab-ignore ROUTE015: your reason" above this line.';

const serverAdvice = {
  Postgres: `Give the DSN sslmode=verify-full, and Postgres's CA as sslrootcert. ${orAccept}`,
  etcd: `Verify etcd over TLS, as docs/guides/operations.md describes. ${orAccept}`,
} as const;

/** ROUTE015: whoever answers in place of a server gets the wallet, the election or the macaroons. */
export const unverifiedConnection: CheckRule = {
  id: "ROUTE015",
  family: "route",
  impact: {
    consequence: "lost-funds",
    uncertainty: { condition: "someone can intercept that connection" },
  },
  title: "an unverified connection on mainnet",
  reason:
    "Whoever can intercept lnd's connection to Postgres or etcd can read or change the wallet, or cause a split brain. Whoever can intercept a proxy's connection to lnd gets the clients' macaroons. Loopback, Unix sockets and the network of one Compose project stay on one machine, so they need no verification.",
  advice: `Verify the certificates of Postgres, etcd and lnd. ${orAccept}`,
  example: {
    wrong: "db.postgres.dsn=postgres://lnd@db.example/lnd?sslmode=disable",
    right: "db.postgres.dsn=postgres://lnd@db.example/lnd?sslmode=verify-full&sslrootcert=/ca.pem",
  },
  isUnsimulated: true,
  check: {
    deployment: (facts) =>
      checkMainnetNodes(facts, (node) =>
        listUnverifiedServers(node, facts.deployment.infrastructure).map(
          ({ kind, setting, position }) => ({
            message: `the node does not verify ${kind}, because of ${setting}`,
            advice: serverAdvice[kind],
            position,
          }),
        ),
      ),
    *pool({ pool, transportFailures }, { facts }) {
      const { infrastructure } = facts.outer ?? facts.deployment;
      const isRemote = pool.servers.some(({ host }) => !isOnHost(host, infrastructure));
      if (!isRemote || transportFailures.length > 0 || !skipsVerification(pool)) return;
      if (!listNodes(pool, facts).some(isOnMainnet)) return;
      yield {
        message: "it sends macaroons to the nodes, and is not seen to verify their certificate",
        advice: `Pass TLS through, or verify the nodes' tls.cert, as docs/guides/proxies.md describes. ${orAccept}`,
        position: pool.transportPosition ?? pool.servers[0]?.position,
      };
    },
  },
};

function skipsVerification(pool: ProxiedPool): boolean {
  const { subject, transport, verifiesServers, ownText = "", fileText = "" } = pool;
  if (transport === undefined || transport === "public-tls" || verifiesServers) return false;
  if (pool.skipsVerification !== undefined) return pool.skipsVerification;
  // `verifiesServers` is false if HAProxy or Caddy trusts a file for each node.
  const trustsFiles = /ca-file|tls_trust/.test(ownText) && !/verify none|skip_verify/.test(ownText);
  // A backend of HAProxy that others only track carries nothing but health checks.
  const name = RegExp.escape(subject.replace(/^backend /, ""));
  const isOnlyTracked =
    new RegExp(`\\btrack\\s+${name}/`).test(fileText) &&
    !new RegExp(`_backend\\s+${name}(?!\\S)`).test(fileText);
  return !trustsFiles && !isOnlyTracked;
}

/** Lists the nodes on whose route a pool is, or else those that are checked with it. */
function listNodes(pool: ProxiedPool, { joint, deployment, outer }: Facts) {
  const route = joint.routes.find(({ links }) =>
    links.some((link) => link.kind === "entry" && link.pools?.some((item) => item.pool === pool)),
  );
  if (route !== undefined) return route.group.nodes;
  return joint.hostNode ? [joint.hostNode] : ((outer ?? deployment).nodes ?? []);
}
