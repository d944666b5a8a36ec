import type { ClusterNode } from "@leaderlab/cluster-core";
import { clusterName } from "@leaderlab/lnd-sim";
import { controlProcess, type NodeAction } from "../nodes/control-node.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import type { LabNode, LabProcess } from "./lab.ts";
import { overrideNode } from "./real-limits.ts";

/** Creates a process whose methods call `run`. */
export function createLabProcess(
  name: string,
  run: (action: NodeAction) => Promise<void>,
): LabProcess {
  return {
    name,
    kill: () => run("kill"),
    stop: () => run("stop"),
    start: () => run("start"),
    restart: () => run("restart"),
    pause: () => run("pause"),
    resume: () => run("resume"),
  };
}

/** Creates the handle through which a test controls a node or peer. */
export function createLabNode(node: ClusterNode, nodes: LabNodes): LabNode {
  const { name, grpcHost, certPath, macaroonPath, history } = node;
  return {
    ...createLabProcess(name, (action) =>
      controlProcess(nodes.lifecycle, node, action, { awaitsElection: true }),
    ),
    grpcHost,
    certPath,
    macaroonPath,
    history,
    override: (changes) => overrideNode(nodes, node, changes),
    get restUrl() {
      return node.restUrl;
    },
    get cert() {
      return node.cert;
    },
    get macaroon() {
      return node.macaroon;
    },
    get pubkey() {
      return nodes.getPubkey(nodes.cluster.nodes.includes(node) ? clusterName : name) ?? "";
    },
    get state() {
      return node.state;
    },
    get isPaused() {
      return node.isPaused;
    },
  };
}
