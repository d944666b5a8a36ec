import { type Cluster, type ClusterNode, writeTimeline } from "@leaderlab/cluster-core";
import { parseOverrides } from "@leaderlab/lnd-node";
import { formatInput } from "@leaderlab/text";
import * as z from "zod";
import { conflict, notFound } from "../../messages/refusals.ts";
import {
  controlProcess,
  findNode,
  type NodeAction,
  nodeActions,
} from "../../nodes/control-node.ts";
import { bitcoindName } from "../../nodes/lab-bitcoind.ts";
import type { LabLifecycle } from "../../nodes/lab-lifecycle.ts";
import { queryState } from "../../nodes/query-state.ts";
import { checkServer, overrideNode } from "../../running/real-limits.ts";
import { listOf, object, oneOf, orNull, text } from "../schemas/json-schema.ts";
import { ref } from "../schemas/schemas.ts";
import { describeConnections } from "./describe-connections.ts";
import { route } from "./route.ts";
import { takeSnapshot } from "./take-snapshot.ts";

type EtcdMember = Cluster["etcd"]["members"][number];

/** Actions on etcd members. Their errors are reported as HTTP 409. */
const memberActions: { readonly [action: string]: (member: EtcdMember) => Promise<void> } = {
  lead: (member) => member.moveLeader(),
  start: (member) => member.start(),
  join: (member) => member.start({ initialClusterState: "existing" }),
  wipe: (member) =>
    member.wipe?.() ?? Promise.reject(new Error("a simulated member cannot be wiped")),
};

/** The routes that observe the cluster and control its processes. */
export const clusterRoutes = [
  route("GET /api/snapshot", {
    summary: "The state of the nodes, peers, election, faults and clock.",
    reply: ref("Snapshot"),
    handle: takeSnapshot,
  }),
  route("GET /api/connections", {
    summary: "The addresses, certificates and macaroons of the nodes, peers and proxy.",
    reply: ref("Connections"),
    handle({ cluster, connection, lab, response }) {
      response.setHeader("Cache-Control", "no-store");
      return describeConnections(cluster, connection, lab);
    },
  }),
  route("GET /api/timeline", {
    summary:
      "What happened, oldest first: the latest 10,000 events. Earlier ones were dropped unless the first `seq` is 1.",
    query: z.object({
      format: z
        .unknown()
        .optional()
        .meta({ enum: ["jsonl"], description: "jsonl: a file of JSON lines, the header first." }),
    }),
    reply: listOf(ref("Event")),
    replyType: "application/jsonl",
    handle({ cluster, response }, { format }) {
      const { events, before } = cluster.timeline;
      if (format === "jsonl") {
        const { sessionTtlSeconds, safeguards } = cluster.snapshot();
        const options = { sessionTtlSeconds, ...safeguards };
        response.type("application/jsonl").send(writeTimeline(events, { options }));
      } else {
        // The page also needs the state before the oldest event.
        response.json(format === "state" ? { before, events } : events);
      }
    },
  }),
  route("GET /api/invariants", {
    summary: "The verdict on the invariants, and when two nodes served or none did.",
    reply: ref("Invariants"),
    handle: ({ cluster }) => cluster.invariants(),
  }),
  route("GET /api/events", {
    summary:
      "Server-sent events named timeline (an Event) and snapshot (a Snapshot). It starts with the latest 2,000 events, and a gap in `seq` shows a loss.",
    query: z.object({
      measure: z
        .string()
        .optional()
        .describe(
          "service: a dry run of an invoice every second, until 5 minutes after the last such client or failure.",
        ),
    }),
    replyType: "text/event-stream",
    errors: [503],
    handle: ({ eventStreams, response }, { measure }) =>
      eventStreams.open(response, measure === "service"),
  }),
  route("POST /api/nodes/{name}/{action}", {
    summary:
      "Controls a node, a peer, bitcoind, Postgres or an etcd member. The name `lnd` means the leader (409 while none leads), or the only node. The reply is the snapshot, with the target's name in `node`.",
    params: {
      name: "A node, peer or member, such as lnd-1, alice or etcd-1, lnd for the leader, bitcoind or postgres.",
      action:
        "kill, stop, start, restart, pause or resume; for a member of etcd also lead, wipe (erase its disk) or join (start with --initial-cluster-state=existing).",
    },
    actions: [...new Set([...nodeActions, ...Object.keys(memberActions)])],
    reply: ref("Snapshot"),
    errors: [404, 409],
    async handle({ cluster, lifecycle, lab, params: { name, action } }) {
      const node = findNode(cluster, name);
      if (lab && node === undefined && name === bitcoindName) {
        await lab.controlBitcoind(toNodeAction(action));
        return { ...takeSnapshot({ cluster, lab }), node: name };
      }
      if (node === undefined) checkServer(lab?.nodes, name);
      await runNodeAction(lifecycle, node ?? name, action);
      return { ...takeSnapshot({ cluster, lab }), node: node?.name ?? name };
    },
  }),
  route("GET /api/nodes/{name}/state", {
    summary: "Asks a node or peer for its state over its clients' link, and waits up to 2 s.",
    params: { name: "A node or peer, such as lnd-1 or alice, or lnd for the leader." },
    reply: object({ state: orNull(text) }, { failure: oneOf("timeout", "unavailable") }),
    errors: [404, 409],
    handle: ({ cluster, clock, params }) => queryState(requireNode(cluster, params.name), clock),
  }),
  route("PATCH /api/nodes/{name}/knobs", {
    summary: "Changes the simulation-only settings of a node or peer.",
    params: { name: "A node or peer, such as lnd-1 or alice, or lnd for the leader." },
    body: z.looseObject({}).describe("Some of a node's `knobs` in a snapshot."),
    passesUnknownFields: true,
    reply: ref("Snapshot"),
    errors: [404, 409],
    handle({ cluster, lab, params }, knobs) {
      overrideNode(lab?.nodes, requireNode(cluster, params.name), parseOverrides(knobs));
      return takeSnapshot({ cluster, lab });
    },
  }),
];

/** Applies an action to a node or peer, or to Postgres, etcd or the etcd member with this name. */
async function runNodeAction(lifecycle: LabLifecycle, target: ClusterNode | string, verb: string) {
  const isWholeEtcd = target === "etcd" && lifecycle.cluster.etcd.members.length > 1;
  const isMember = typeof target === "string" && target !== "postgres" && !isWholeEtcd;
  const member = isMember ? requireMember(lifecycle.cluster, target) : undefined;
  if (member && Object.hasOwn(memberActions, verb)) return runMemberAction(member, verb);
  await controlProcess(lifecycle, target, toNodeAction(verb));
}

function toNodeAction(verb: string): NodeAction {
  const action = nodeActions.find((candidate) => candidate === verb);
  if (action === undefined) throw notFound(`only a member of etcd can ${verb}`);
  return action;
}

async function runMemberAction(member: EtcdMember, action: string): Promise<void> {
  await memberActions[action]?.(member).catch((error: Error) => {
    throw conflict(error.message);
  });
}

function requireNode(cluster: Cluster, name: string): ClusterNode {
  const node = findNode(cluster, name);
  if (node !== undefined) return node;
  const names = [...cluster.nodes, ...cluster.peers.nodes]
    .map((candidate) => candidate.name)
    .join(", ");
  const hint = names === "" ? "this lab has none" : `the nodes with knobs are ${names}`;
  throw notFound(`${name} is not a node or peer; ${hint}`);
}

function requireMember({ nodes, peers, etcd, postgres }: Cluster, name: string): EtcdMember {
  const member = etcd.members.find((candidate) => candidate.name === name);
  if (member !== undefined) return member;
  const targets = [nodes, peers.nodes, etcd.members, postgres ?? []].flat();
  const names = targets.map((target) => target.name).join(", ");
  throw notFound(`unknown node ${formatInput(name)}; there are ${names || "none"}`);
}
