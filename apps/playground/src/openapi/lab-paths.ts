import { boolean, object } from "./json-schema.ts";
import { jsonOperation, type Paths, query } from "./operation.ts";
import { ref } from "./schemas.ts";

const errorStatuses = [400, 404, 409] as const;
const forceText =
  "With true, force closes a channel that has payments in flight or a side that is offline.";

/** Describes a DELETE that takes `?force=true`. */
function forcible(
  operation: ReturnType<typeof jsonOperation>,
  queries = [query("force", forceText)],
) {
  return { delete: { ...operation, parameters: [...(operation.parameters ?? []), ...queries] } };
}

/** The routes that describe, change and stop the lab. */
export const labPaths: Paths = {
  "/api/lab": {
    get: jsonOperation("The nodes with their settings and logs, the channels, and hints.", {
      reply: ref("Lab"),
      errorStatuses: [409],
    }),
  },
  "/api/network": {
    get: {
      ...jsonOperation(
        "The nodes with their balances in satoshis, up to 500 channels that are not fully closed, and a node's latest invoices and payments.",
        { reply: ref("Network"), errorStatuses },
      ),
      parameters: [query("node", "The node of your app. Default: the cluster, or the first peer.")],
    },
  },
  "/api/lab/stop": {
    post: jsonOperation("Shuts the lab down after it has replied.", {
      reply: object({ isRunning: boolean }),
      errorStatuses: [409],
    }),
  },
  "/api/peers": {
    post: jsonOperation(
      "Adds a peer with a new wallet. A stored lab keeps it, and funds it above height 0.",
      {
        reply: ref("NodeDetails"),
        body: ref("NewPeer"),
        status: 201,
        errorStatuses: [400, 409],
      },
    ),
  },
  "/api/peers/{name}": forcible(
    jsonOperation("Closes a peer's channels, and removes the peer with its credentials.", {
      reply: ref("RemovedPeer"),
      pathParams: { name: "A peer, such as alice." },
      errorStatuses,
    }),
  ),
  "/api/nodes/{name}": {
    patch: jsonOperation("Restarts a node or peer with new settings. A stored lab keeps them.", {
      reply: ref("NodeDetails"),
      body: ref("NodeChanges"),
      pathParams: { name: "A node or peer, such as lnd-1 or alice." },
      errorStatuses,
    }),
  },
  "/api/channels/{point}": forcible(
    jsonOperation("Closes a channel, and mines the blocks that confirm the close.", {
      reply: ref("ClosedChannel"),
      pathParams: { point: "The channel point, TXID:INDEX." },
      errorStatuses,
    }),
    [
      query("force", `${forceText} With always, force closes any channel.`),
      query("by", "The side that closes it. Default: the funder, if it is online."),
      query("confirmed", "With false, the channel stays closing until someone mines."),
    ],
  ),
};
