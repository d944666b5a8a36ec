import * as z from "zod";
import { conflict, invalid } from "../../messages/refusals.ts";
import { describeLabNetwork } from "../../nodes/describe-lab-network.ts";
import type { NodeChanges } from "../../nodes/lab-status.ts";
import type { LabNode } from "../../running/lab.ts";
import type { RunningLab } from "../../running/running-lab.ts";
import { flag } from "../http/read-input.ts";
import { boolean, listOf, object, text } from "../schemas/json-schema.ts";
import { ref } from "../schemas/schemas.ts";
import { route } from "./route.ts";

const nodeSettings = {
  alias: z.string().optional().describe("Empty for the default."),
  version: z
    .string()
    .optional()
    .describe("An lnd version, such as 0.19. Empty for the lab's version."),
  flags: z
    .array(z.string(), 'a list of strings, such as ["--accept-keysend"]')
    .optional()
    .describe("lnd flags, which replace the node's own earlier ones."),
};
const force = flag.default(false).describe("Whether to force close, as lncli's --force does.");

/** The routes that describe, change and stop the lab. A server without a lab returns 409. */
export const labRoutes = [
  route("GET /api/lab", {
    summary: "The nodes with their settings and logs, the channels, and hints.",
    reply: ref("Lab"),
    errors: [409],
    async handle({ lab, response }) {
      response.setHeader("Cache-Control", "no-store");
      await lab?.nodes.deps.real?.refresh();
      return requireLab(lab).status();
    },
  }),
  route("GET /api/network", {
    summary:
      "The nodes with their balances in satoshis, the channels that are not fully closed, and a node's latest invoices and payments, with the missed events of only those.",
    query: z.object({
      node: z
        .string()
        .optional()
        .describe("The node of your app. Default: the cluster, or the first peer."),
    }),
    reply: ref("Network"),
    errors: [404, 409],
    async handle({ lab, response }, { node }) {
      response.setHeader("Cache-Control", "no-store");
      await lab?.nodes.deps.real?.refresh();
      // The web UI polls this route, so its reply must not grow with the lab's age.
      return describeLabNetwork(requireLab(lab).nodes, node, { omitsOldMisses: true });
    },
  }),
  route("POST /api/lab/stop", {
    summary: "Shuts the lab down after it has replied.",
    reply: object({ isRunning: boolean }),
    errors: [409],
    handle({ lab, response }) {
      const { stop } = requireLab(lab);
      response.on("close", () => stop().catch(() => {}));
      return { isRunning: false };
    },
  }),
  route("POST /api/peers", {
    summary:
      "Adds a peer with a new wallet, and funds it unless the chain is empty. A stored lab keeps it.",
    body: z.object({
      name: z.string('a name, such as "bob"').describe("Made of a-z, 0-9, _ and -."),
      ...nodeSettings,
    }),
    bodyName: "NewPeer",
    reply: ref("NodeDetails"),
    status: 201,
    errors: [409],
    handle: async ({ lab }, { name, ...settings }) =>
      describeNode(lab, await requireLab(lab).addPeer(name, toNodeOptions(settings))),
  }),
  route("DELETE /api/peers/{name}", {
    summary: "Closes a peer's channels, and removes the peer with its credentials.",
    params: { name: "A peer, such as alice." },
    query: z.object({ force }),
    reply: ref("RemovedPeer"),
    errors: [404, 409],
    handle: ({ lab, params }, options) => requireLab(lab).removePeer(params.name, options),
  }),
  route("GET /api/nodes/{name}", {
    summary:
      "A node's or peer's state, addresses and credentials. Other processes have only a name.",
    params: { name: "A node or peer, lnd for the leader, bitcoind, postgres, etcd or a member." },
    reply: ref("LabNode"),
    errors: [404, 409],
    handle({ lab, params, response }) {
      response.setHeader("Cache-Control", "no-store");
      return toWire(requireLab(lab).node(params.name));
    },
  }),
  route("POST /api/lab/wait-for-leader", {
    summary: "Waits until clients reach a leader, for up to 30 s after the TTL.",
    reply: ref("LabNode"),
    errors: [404, 409],
    handle: async ({ lab }) => toWire(await requireLab(lab).waitForLeader()),
  }),
  route("PATCH /api/nodes/{name}", {
    summary: "Restarts a node or peer with new settings. A stored lab keeps them.",
    params: { name: "A node or peer, such as lnd-1 or alice." },
    body: z.object(nodeSettings),
    bodyName: "NodeChanges",
    reply: ref("NodeDetails"),
    errors: [404, 409],
    async handle({ lab, params }, changes) {
      if (Object.keys(changes).length === 0) {
        throw invalid("expected at least one of alias, version and flags");
      }
      return describeNode(lab, await requireLab(lab).setNode(params.name, toNodeOptions(changes)));
    },
  }),
  route("GET /api/nodes/{name}/log", {
    summary: "The last 100 lines that a node or peer has logged since the lab started.",
    params: { name: "A node or peer, such as lnd-1 or alice." },
    reply: listOf(text),
    errors: [404, 409],
    handle({ lab, params, response }) {
      response.setHeader("Cache-Control", "no-store");
      const running = requireLab(lab);
      return running.nodes.deps.logs.tail(running.node(params.name).name);
    },
  }),
  route("DELETE /api/channels/{point}", {
    summary: "Closes a channel, and mines the blocks that confirm the close.",
    params: { point: "The channel point, TXID:INDEX." },
    query: z.object({
      force,
      by: z
        .string()
        .optional()
        .describe("The side that closes it. Default: the funder, if it is online."),
      confirmed: flag
        .default(true)
        .describe("With false, the channel stays closing until someone mines."),
    }),
    reply: ref("ClosedChannel"),
    errors: [404, 409],
    handle: ({ lab, params }, options) => requireLab(lab).closeChannel(params.point, options),
  }),
];

/** Throws if the server has only a cluster. */
export function requireLab(lab: RunningLab | undefined): RunningLab {
  if (lab !== undefined) return lab;
  throw conflict("this route needs a lab that was started with `leaderlab up`");
}

function describeNode(lab: RunningLab | undefined, { name }: LabNode) {
  return lab?.nodes.describe().find((node) => node.name === name);
}

/** Leaves out the history. JSON drops the methods. */
function toWire({ history: _, ...node }: LabNode) {
  return node;
}

function toNodeOptions({ alias, version, flags }: NodeChanges) {
  return { alias, lndVersion: version, lndFlags: flags };
}
