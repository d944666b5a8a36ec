import { type Facts, listMembers, watchesOneMember } from "@leaderlab/check-facts";
import type { CheckRule, RuleMatch } from "../rule.ts";
import { checkLink } from "./check-link.ts";

const enableOption = "cluster.enable-leader-election";

/** ROUTE003: every node has to campaign under one key at one etcd. */
export const separateElections: CheckRule = {
  id: "ROUTE003",
  family: "route",
  impact: { consequence: "split-brain" },
  title: "nodes that are not in one election",
  reason:
    "A node campaigns under db.etcd.namespace followed by cluster.etcd-election-prefix, at the etcd in db.etcd.host. Nodes that differ in any of these each win their own election, and a node without cluster.enable-leader-election does not wait at all (split brain). A node that cannot reach etcd, because of a wrong name, port or TLS setting or a NetworkPolicy, never leads. A watchdog must follow the same election, and know every member of its etcd.",
  advice: "Enable the election on every node, with the same etcd, namespace and prefix.",
  example: {
    wrong: "--cluster.etcd-election-prefix=/lnd/$(POD_NAME)/",
    right: "--cluster.etcd-election-prefix=/lnd/",
  },
  check: {
    link: checkLink("election", "split-brain"),
    *deployment(facts) {
      yield* checkDisabledElection(facts);
      yield* checkWatchedMembers(facts);
    },
  },
};

/** Finds an lnd.conf that sets up the election without enabling it. In a cluster, the link reports that. */
function* checkDisabledElection({ nodes, nodeRoutes, joint, outer }: Facts): Iterable<RuleMatch> {
  const isBroken = nodeRoutes.some(({ links }) =>
    links.some(({ kind, status }) => kind === "election" && status === "broken"),
  );
  const hostElection = joint.hostNode?.effective?.election ?? "no";
  if (isBroken || hostElection !== "no" || outer !== undefined) return;
  for (const { node } of nodes) {
    const option = node.entries.find(
      ({ name }) => name.startsWith("cluster.") && name !== enableOption,
    );
    if (node.isFile !== true || node.effective?.election !== "no" || option === undefined) continue;
    yield {
      about: { name: node.subject },
      message: `${option.name} has no effect without ${enableOption}, so every node would serve at once`,
      advice: `Set ${enableOption}=true. If a flag does that, check this file together with the one that starts lnd.`,
      impact: {
        consequence: "split-brain",
        uncertainty: { condition: "several nodes share the database" },
      },
      position: option.position,
    };
  }
}

function* checkWatchedMembers({
  routes,
  deployment: { infrastructure },
}: Facts): Iterable<RuleMatch> {
  for (const { group } of routes) {
    const member = listMembers(group.nodes, infrastructure).find((item) =>
      watchesOneMember(item, infrastructure),
    );
    if (member === undefined) continue;
    yield {
      about: { name: group.subject },
      message: `the watchdog of ${member.name} knows only one address of etcd, and kills lnd when the member there fails`,
      advice:
        "List every member by its own address in ETCDCTL_ENDPOINTS, and not a Service or load balancer. If etcd has only one member, add two more.",
      impact: {
        consequence: "no-recovery",
        uncertainty: { condition: "that member stays down while the others keep their quorum" },
      },
      position:
        member.program?.envPositions?.get("ETCDCTL_ENDPOINTS") ?? member.node.launch?.position,
    };
  }
}
