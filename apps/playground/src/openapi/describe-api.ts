import { counterpartyPaths } from "./counterparty-paths.ts";
import { listOf } from "./json-schema.ts";
import { labPaths } from "./lab-paths.ts";
import { errorDescriptions, json, jsonOperation, type Paths, query } from "./operation.ts";
import { ref, schemas } from "./schemas.ts";

const snapshot = ref("Snapshot");
const node = { name: "A node, such as lnd-1." };

const paths: Paths = {
  "/health": { get: jsonOperation("A health check.", { reply: ref("Health") }) },
  "/metrics": {
    get: {
      summary: "The cluster in the text format of Prometheus.",
      responses: { 200: { description: "Done.", content: { "text/plain": {} } } },
    },
  },
  "/openapi.json": { get: jsonOperation("The OpenAPI document.", { reply: { type: "object" } }) },
  "/api/snapshot": {
    get: jsonOperation("The state of the nodes, election, faults and clock.", { reply: snapshot }),
  },
  "/api/timeline": {
    get: {
      summary: "What happened, oldest first: at most 10,000 events.",
      parameters: [
        {
          name: "format",
          in: "query",
          description: "jsonl: a file of JSON lines, the header first.",
          schema: { enum: ["jsonl"] },
        },
      ],
      responses: {
        200: {
          description: "Done.",
          content: { ...json(listOf(ref("Event"))), "application/jsonl": {} },
        },
      },
    },
  },
  "/api/invariants": {
    get: jsonOperation("The verdict on the invariants, and when two nodes served or none did.", {
      reply: ref("Invariants"),
    }),
  },
  "/api/events": {
    get: {
      parameters: [
        query("measure", "service: while connected, a dry run of an invoice every second."),
      ],
      summary: "Server-sent events named timeline (an Event) and snapshot (a Snapshot).",
      responses: {
        200: {
          description: "Streams until the client disconnects.",
          content: { "text/event-stream": {} },
        },
        503: { description: "Too many clients are connected.", content: json(ref("Error")) },
      },
    },
  },
  "/api/nodes/{name}/{action}": {
    post: jsonOperation("Controls a node, a peer or an etcd member.", {
      reply: snapshot,
      pathParams: {
        ...node,
        action:
          "kill, stop, start, restart, pause or resume, but a peer cannot pause, and its kill is a stop; for a member of etcd also lead, wipe (erase its disk) or join (start with --initial-cluster-state=existing).",
      },
      errorStatuses: [404, 409],
    }),
  },
  "/api/nodes/{name}/knobs": {
    patch: jsonOperation("Changes a node's simulation-only settings.", {
      reply: snapshot,
      body: { type: "object", description: "Some of the node's `knobs` in a snapshot." },
      pathParams: node,
      errorStatuses: [400, 404],
    }),
  },
  "/api/faults": {
    get: jsonOperation("The active faults.", { reply: listOf(ref("Fault")) }),
    post: jsonOperation("Injects a fault.", {
      reply: ref("Fault"),
      body: {
        allOf: [
          ref("FaultSpec"),
          {
            type: "object",
            properties: {
              forMs: {
                type: "number",
                description: "Undo it after this much of the cluster's time.",
              },
            },
          },
        ],
      },
      status: 201,
      errorStatuses: [400, 409],
    }),
    delete: jsonOperation("Undoes every fault.", { reply: listOf(ref("Fault")) }),
  },
  "/api/faults/{id}": {
    delete: jsonOperation("Undoes a fault.", {
      reply: listOf(ref("Fault")),
      pathParams: { id: "Its id, such as fault-1." },
      errorStatuses: [404],
    }),
  },
  "/api/faults/kinds": {
    get: jsonOperation("The kinds of faults with their fields.", {
      reply: listOf(ref("FaultKind")),
    }),
  },
  "/api/etcd/{action}": {
    post: jsonOperation("Stops or starts the cluster's own etcd.", {
      reply: snapshot,
      pathParams: { action: "stop or start." },
      errorStatuses: [404, 409],
    }),
  },
  "/api/etcd/keys": {
    get: {
      ...jsonOperation("etcd's keys, in ascending order: at most 1,000.", {
        reply: listOf(ref("Key")),
        errorStatuses: [400],
      }),
      parameters: [
        query("prefix", "Only keys with this prefix."),
        query("limit", "The maximum number of keys, up to 1000 (the default)."),
      ],
    },
    put: jsonOperation("Writes a key.", {
      reply: { type: "object", properties: { revision: { type: "integer" } } },
      body: {
        type: "object",
        properties: { key: { type: "string" }, value: { type: "string" } },
        required: ["key", "value"],
      },
      errorStatuses: [400],
    }),
    delete: {
      ...jsonOperation("Deletes a key.", {
        reply: { type: "object", properties: { deleted: { type: "string" } } },
        errorStatuses: [400, 404],
      }),
      parameters: [{ ...query("key", "The key."), required: true }],
    },
  },
  "/api/etcd/leases": {
    get: jsonOperation("etcd's leases, in order of expiry.", {
      reply: listOf(ref("Lease")),
      errorStatuses: [400],
    }),
  },
  "/api/etcd/leases/{id}": {
    delete: jsonOperation("Expires a lease immediately.", {
      reply: listOf(ref("Lease")),
      pathParams: { id: "In hexadecimal, as etcdctl prints it." },
      errorStatuses: [400, 404],
    }),
  },
  "/api/etcd/dump": {
    get: {
      summary: "The whole state of etcd as JSON lines, including password hashes.",
      responses: {
        200: { description: "Done.", content: { "application/jsonl": {} } },
        400: { description: errorDescriptions[400], content: json(ref("Error")) },
      },
    },
    put: {
      ...jsonOperation(
        "Restarts etcd from a dump; clients have to reconnect. The limit is 256 MiB.",
        { reply: listOf(ref("Lease")), errorStatuses: [400, 409] },
      ),
      requestBody: { required: true, content: { "application/jsonl": {} } },
    },
  },
  "/api/chain": {
    get: jsonOperation("The newest block of the lab's chain.", {
      reply: ref("Block"),
      errorStatuses: [409],
    }),
  },
  "/api/chain/mine": {
    post: jsonOperation("Mines blocks; the reply is the last one.", {
      reply: ref("Block"),
      body: {
        type: "object",
        properties: {
          blocks: { type: "integer", default: 1 },
          address: { type: "string", description: "Gets the rewards." },
        },
      },
      errorStatuses: [400, 409],
    }),
  },
  "/api/chain/fund": {
    post: jsonOperation(
      "Pays satoshis to a node or an address, and mines a block unless confirmed is false.",
      {
        reply: { type: "object", properties: { txid: { type: "string" } }, required: ["txid"] },
        body: {
          type: "object",
          properties: {
            to: { type: "string" },
            satoshis: { type: "integer" },
            confirmed: { type: "boolean", default: true },
          },
          required: ["to", "satoshis"],
        },
        errorStatuses: [400, 409],
      },
    ),
  },
  ...counterpartyPaths,
  ...labPaths,
  "/api/channels": {
    get: jsonOperation("The channels that are not closed, with their balances in satoshis.", {
      reply: listOf(ref("Channel")),
    }),
    post: jsonOperation("Funds and opens a channel, and mines its confirmations.", {
      reply: {
        type: "object",
        properties: { channelPoint: { type: "string" }, id: { type: "string" } },
        required: ["channelPoint", "id"],
      },
      body: ref("ChannelOrder"),
      status: 201,
      errorStatuses: [400, 409],
    }),
  },
  "/api/programs": {
    get: jsonOperation("The programs that have their own etcd addresses.", {
      reply: listOf(ref("Program")),
    }),
    post: jsonOperation("Opens etcd addresses for a program, over the link NAME:etcd.", {
      reply: ref("Program"),
      status: 201,
      body: { type: "object", properties: { name: { type: "string" } }, required: ["name"] },
      errorStatuses: [400],
    }),
  },
  "/api/programs/{name}": {
    get: jsonOperation(
      "The traffic on a program's link, which shows whether the program uses it.",
      {
        reply: ref("LinkTraffic"),
        pathParams: { name: "The program's name." },
        errorStatuses: [404],
      },
    ),
    delete: jsonOperation("Closes a program's etcd addresses.", {
      reply: listOf(ref("Program")),
      pathParams: { name: "The program's name." },
      errorStatuses: [404],
    }),
  },
  "/api/time": {
    get: jsonOperation("The mode and speed of the cluster's clock.", { reply: ref("Time") }),
    post: jsonOperation("Pauses, resumes, advances or speeds up time.", {
      reply: ref("Time"),
      body: ref("TimeAction"),
      errorStatuses: [400, 409],
    }),
  },
};

/**
 * Derives the function name for generated clients: `post /api/nodes/{name}/{action}` becomes
 * `postNodesNameAction`.
 */
function toOperationId(method: string, path: string): string {
  const words = path.split(/\W+/).filter((word) => word !== "" && word !== "api");
  return `${method}${words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join("")}`;
}

/** Returns the playground's API as an OpenAPI document. */
export function describeApi() {
  return {
    openapi: "3.1.0",
    info: {
      title: "leaderlab playground",
      version: "1",
      description: "A cluster of simulated lnd nodes: its state, its faults and its time.",
      license: { name: "MIT", identifier: "MIT" },
    },
    servers: [{ url: "/" }],
    security: [],
    paths: Object.fromEntries(
      Object.entries(paths).map(([path, operations]) => {
        const operationsWithIds = Object.entries(operations).map(([method, operation]) => {
          return [method, { operationId: toOperationId(method, path), ...operation }] as const;
        });
        return [path, Object.fromEntries(operationsWithIds)] as const;
      }),
    ),
    components: { schemas },
  };
}
