import type { CheckRule } from "../rule.ts";
import { checkLink } from "./check-link.ts";

/** ROUTE003: every node has to campaign under one key at one etcd. */
export const separateElections: CheckRule = {
  id: "ROUTE003",
  family: "route",
  impact: { consequence: "split-brain" },
  title: "nodes that are not in one election",
  reason:
    "A node campaigns under db.etcd.namespace followed by cluster.etcd-election-prefix, at the etcd in db.etcd.host. Nodes that differ in any of these each win their own election, and a node without cluster.enable-leader-election does not wait at all (split brain). A node that cannot reach etcd, because of a wrong name, port or TLS setting or a NetworkPolicy, never leads.",
  advice: "Enable the election on every node, with the same etcd, namespace and prefix.",
  example: {
    wrong: "--cluster.etcd-election-prefix=/lnd/$(POD_NAME)/",
    right: "--cluster.etcd-election-prefix=/lnd/",
  },
  check: {
    link: checkLink("election", "split-brain"),
  },
};
