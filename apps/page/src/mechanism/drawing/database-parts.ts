import { type NodeState, reachesPostgres } from "@leaderlab/cluster-core/state";
import type { DisplayedState } from "../../view/node-view.ts";
import { type DrawingInput, hasEtcd, type Part, type ServiceBox } from "./drawing-input.ts";

/** What lnd keeps in its database, and why the next leader needs it. */
export const databaseContents = {
  wallet: "The keys and on-chain funds. They make all nodes one identity on the network.",
  macaroons: "The root keys of lnd's access tokens, so one macaroon works on every node.",
  channels: "The latest state of each channel. Overwriting it with an older one can lose funds.",
  invoices: "Invoices and payments, so the next leader knows what has been paid.",
};

/** The cluster's database. */
export interface DatabaseBox extends ServiceBox {
  /** Explains the backend, and what keeps an old leader out. */
  readonly about: readonly string[];
  /** Each node's access, such as `lnd-1: can write`. */
  readonly access: readonly string[];
}

const accessCaptions = {
  writing: "can write",
  blocked: "cut off",
  failing: "writes fail",
  frozen: "writes on hold",
  fenced: "fenced out",
  landed: "late write landed",
  refused: "refused by the fence",
};

/** Returns whether the data is in Postgres. The simulated fence implies that, but emits no Postgres events. */
function usesPostgres({ isPostgresRunning, safeguards }: DisplayedState): boolean {
  return isPostgresRunning !== undefined || safeguards?.fence === true;
}

/** Returns whether a node can write now. Undefined unless it runs with the database open. */
function findAccess(node: NodeState, input: DrawingInput) {
  const { safeguards, databaseOpenedBy, isStandalone } = input.state;
  if (node.state === null || node.state === "WAITING_TO_START") return undefined;
  if (node.lateWrite === "refused" || (safeguards?.fence && databaseOpenedBy !== node.name))
    return "fenced";
  if (node.isPaused) return "frozen";
  const isReachable = usesPostgres(input.state)
    ? reachesPostgres(input.state, node.name)
    : isStandalone || hasEtcd(node.name, input);
  if (!isReachable) return "blocked";
  return hasFailedWrite(node.name, input.state) ? "failing" : "writing";
}

/** Whether a node's latest invoice failed, and no fault on the way to the node explains that. */
function hasFailedWrite(name: string, { failingNodes, faults }: DisplayedState): boolean {
  const isOnTheWay = (link: string) => link.endsWith(`:${name}`) || link.endsWith(":proxy");
  const isExplained = faults.some(({ spec }) => "link" in spec && isOnTheWay(spec.link));
  return failingNodes?.includes(name) === true && !isExplained;
}

/**
 * Describes a node's access to the database. A write that landed stays in view while the node runs.
 * A refusal, which ends in a cross, stays until the node restarts, because lnd exits at once.
 */
export function viewWrite(node: NodeState, input: DrawingInput): Part | undefined {
  const access = findAccess(node, input);
  const latest = node.lateWrite ?? access;
  if (latest === undefined || (node.state === null && latest !== "refused")) return undefined;
  return {
    shows: `${node.name}.write`,
    states: [node.lateWrite, access].filter((word) => word !== undefined),
    text: input.isGuessing ? "" : accessCaptions[latest],
    isProblem:
      latest === "landed" ||
      latest === "blocked" ||
      latest === "failing" ||
      latest === "frozen" ||
      (latest === "writing" && !!node.hasLostKey),
  };
}

/** Describes the database. It is contested while more than one node could come to write to it. */
export function viewDatabase(input: DrawingInput): DatabaseBox {
  const { state, isGuessing } = input;
  const users = state.nodes.filter((node) => (findAccess(node, input) ?? "fenced") !== "fenced");
  const writers = users.filter((node) => findAccess(node, input) === "writing");
  const isContested = users.length > 1;
  const { backend, about } = describeBackend(state);
  const box = {
    shows: "database",
    title: "Database",
    subtitle: state.safeguards?.fence ? `${backend}, fenced` : backend,
    entries: Object.keys(databaseContents),
    about: [about, ...describeFence(state)],
    access: state.nodes.map((node) => {
      const access = findAccess(node, input);
      const closed = node.state === null ? "not running" : "has not opened it";
      if (access === undefined) return `${node.name}: ${closed}`;
      return `${node.name}: ${isGuessing ? "has opened it" : accessCaptions[access]}`;
    }),
    isProblem: isContested,
  };
  if (state.isPostgresRunning === false)
    return { ...box, states: ["down"], text: "not answering", isProblem: true };
  if (users[0] === undefined) return { ...box, states: ["unused"], text: "not in use" };
  if (!isContested) {
    const { name } = users[0];
    const isCutOff = !isGuessing && findAccess(users[0], input) === "blocked";
    return {
      ...box,
      states: ["owned"],
      text: isCutOff ? `${name} can't reach it` : `used by ${name}`,
    };
  }
  const text =
    isGuessing || writers.length < 2
      ? `${users.length} nodes have it open`
      : "one can overwrite another";
  return { ...box, states: ["contested"], text };
}

function describeBackend(state: DisplayedState) {
  if (usesPostgres(state))
    return {
      backend: "in Postgres",
      about:
        "All nodes share this database. lnd cannot elect a leader in Postgres, so a cluster still needs etcd.",
    };
  if (state.isStandalone) return { backend: "local", about: "Only this node uses the database." };
  return {
    backend: "in etcd",
    about:
      "All nodes share this database, which etcd replicates. It could be in Postgres instead, with only the election in etcd. Try that in Simulation, under Cluster settings.",
  };
}

function describeFence({ safeguards, isStandalone }: DisplayedState): readonly string[] {
  if (safeguards === undefined || isStandalone) return [];
  return [
    safeguards.fence
      ? "The fence admits only the node that opened it last."
      : "It accepts a write even from a node that has lost its key. Only Postgres with the fence refuses that.",
  ];
}
