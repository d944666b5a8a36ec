import { type JsonSchema, listOf, ref, schemas } from "./schemas.ts";

/** One method of a path, as OpenAPI describes it. */
interface Operation {
  readonly summary: string;
  readonly parameters?: readonly object[];
  readonly requestBody?: object;
  readonly responses: Readonly<Record<string, object>>;
}

/** The paths of an OpenAPI document, each with its methods. */
type Paths = Readonly<Record<string, Readonly<Record<string, Operation>>>>;

const json = (schema: JsonSchema) => ({ "application/json": { schema } });

interface Call {
  /** What replies with 200, or with `created`. */
  readonly reply: JsonSchema;
  readonly body?: JsonSchema;
  readonly status?: 200 | 201;
  /** The statuses of refusals. */
  readonly refusals?: readonly (400 | 404 | 409)[];
  /** The words in braces in the path. */
  readonly names?: Readonly<Record<string, string>>;
}

const refused = {
  400: "Invalid request; see the message.",
  404: "Not found.",
  409: "Not possible in the current state.",
};

function call(
  summary: string,
  { reply, body, status = 200, refusals = [], names }: Call,
): Operation {
  const parameters = Object.entries(names ?? {}).map(([name, description]) => {
    return { name, in: "path", required: true, description, schema: { type: "string" } };
  });
  const errors = refusals.map((code) => {
    return [code, { description: refused[code], content: json(ref("Error")) }] as const;
  });
  return {
    summary,
    ...(parameters.length > 0 && { parameters }),
    ...(body !== undefined && { requestBody: { required: true, content: json(body) } }),
    responses: {
      [status]: { description: "Done.", content: json(reply) },
      ...Object.fromEntries(errors),
    },
  };
}

const query = (name: string, description: string) => {
  return { name, in: "query", description, schema: { type: "string" } };
};

const snapshot = ref("Snapshot");
const node = { name: "A node, such as lnd-1." };

const paths: Paths = {
  "/health": { get: call("Whether the playground answers.", { reply: ref("Health") }) },
  "/metrics": {
    get: {
      summary: "The cluster in the text format of Prometheus.",
      responses: { 200: { description: "Done.", content: { "text/plain": {} } } },
    },
  },
  "/openapi.json": { get: call("The OpenAPI document.", { reply: { type: "object" } }) },
  "/api/snapshot": { get: call("The current state of everything.", { reply: snapshot }) },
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
    get: call("Which invariants hold, and when two nodes served or none did.", {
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
        200: { description: "Until the client leaves.", content: { "text/event-stream": {} } },
        503: { description: "Too many clients are connected.", content: json(ref("Error")) },
      },
    },
  },
  "/api/nodes/{name}/{action}": {
    post: call("Controls a node or an etcd member.", {
      reply: snapshot,
      names: {
        ...node,
        action: "kill, stop, start, restart, pause or resume; for a member of etcd also lead.",
      },
      refusals: [404, 409],
    }),
  },
  "/api/nodes/{name}/knobs": {
    patch: call("Changes how a node behaves beyond lnd's own flags.", {
      reply: snapshot,
      body: { type: "object", description: "Some of the node's `knobs` in a snapshot." },
      names: node,
      refusals: [400, 404],
    }),
  },
  "/api/faults": {
    get: call("The active faults.", { reply: listOf(ref("Fault")) }),
    post: call("Injects a fault.", {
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
      refusals: [400, 409],
    }),
    delete: call("Undoes every fault.", { reply: listOf(ref("Fault")) }),
  },
  "/api/faults/{id}": {
    delete: call("Undoes a fault.", {
      reply: listOf(ref("Fault")),
      names: { id: "Its id, such as fault-1." },
      refusals: [404],
    }),
  },
  "/api/faults/kinds": {
    get: call("The kinds of faults with their fields.", { reply: listOf(ref("FaultKind")) }),
  },
  "/api/etcd/{action}": {
    post: call("Stops or starts the cluster's own etcd.", {
      reply: snapshot,
      names: { action: "stop or start." },
      refusals: [404, 409],
    }),
  },
  "/api/etcd/keys": {
    get: {
      ...call("etcd's keys, in ascending order.", {
        reply: listOf(ref("Key")),
        refusals: [400],
      }),
      parameters: [
        query("prefix", "Only keys that begin with it."),
        query("limit", "The maximum number of keys, up to 1000 (the default)."),
      ],
    },
    put: call("Writes a key.", {
      reply: { type: "object", properties: { revision: { type: "integer" } } },
      body: {
        type: "object",
        properties: { key: { type: "string" }, value: { type: "string" } },
        required: ["key", "value"],
      },
      refusals: [400],
    }),
    delete: {
      ...call("Deletes a key.", {
        reply: { type: "object", properties: { deleted: { type: "string" } } },
        refusals: [400, 404],
      }),
      parameters: [{ ...query("key", "The key."), required: true }],
    },
  },
  "/api/etcd/leases": {
    get: call("etcd's leases, in order of expiry.", {
      reply: listOf(ref("Lease")),
      refusals: [400],
    }),
  },
  "/api/etcd/leases/{id}": {
    delete: call("Ends a lease as if it had expired.", {
      reply: listOf(ref("Lease")),
      names: { id: "In hexadecimal, as etcdctl prints it." },
      refusals: [400, 404],
    }),
  },
  "/api/etcd/dump": {
    get: {
      summary: "The whole state of etcd as JSON lines, with the hashes of passwords.",
      responses: {
        200: { description: "Done.", content: { "application/jsonl": {} } },
        400: { description: refused[400], content: json(ref("Error")) },
      },
    },
    put: {
      ...call("Restarts etcd from a dump; clients have to reconnect.", {
        reply: listOf(ref("Lease")),
        refusals: [400],
      }),
      requestBody: { required: true, content: { "application/jsonl": {} } },
    },
  },
  "/api/chain": {
    get: call("The newest block of the lab's chain.", { reply: ref("Block"), refusals: [409] }),
  },
  "/api/chain/mine": {
    post: call("Mines blocks; the reply is the last one.", {
      reply: ref("Block"),
      body: { type: "object", properties: { blocks: { type: "integer", default: 1 } } },
      refusals: [400, 409],
    }),
  },
  "/api/chain/fund": {
    post: call("Pays satoshis to a node or an address, and mines a block.", {
      reply: { type: "object", properties: { txid: { type: "string" } }, required: ["txid"] },
      body: {
        type: "object",
        properties: { to: { type: "string" }, satoshis: { type: "integer" } },
        required: ["to", "satoshis"],
      },
      refusals: [400, 409],
    }),
  },
  "/api/payments": {
    post: call("Lets one node pay a new invoice of another. The route is on the timeline.", {
      reply: ref("PaymentResult"),
      body: ref("PaymentOrder"),
      refusals: [400, 409],
    }),
  },
  "/api/channels": {
    get: call("The channels that are not closed, with their balances in satoshis.", {
      reply: listOf(ref("Channel")),
    }),
    post: call("Opens a channel, with the coins and the blocks that it needs.", {
      reply: {
        type: "object",
        properties: { channelPoint: { type: "string" }, id: { type: "string" } },
        required: ["channelPoint", "id"],
      },
      body: ref("ChannelOrder"),
      status: 201,
      refusals: [400, 409],
    }),
  },
  "/api/programs": {
    get: call("The programs that have their own etcd addresses.", {
      reply: listOf(ref("Program")),
    }),
    post: call("Opens etcd addresses for a program, over the link NAME:etcd.", {
      reply: ref("Program"),
      status: 201,
      body: { type: "object", properties: { name: { type: "string" } }, required: ["name"] },
      refusals: [400],
    }),
  },
  "/api/programs/{name}": {
    delete: call("Closes a program's etcd addresses.", {
      reply: listOf(ref("Program")),
      names: { name: "The program's name." },
      refusals: [404],
    }),
  },
  "/api/time": {
    get: call("How the cluster's time runs.", { reply: ref("Time") }),
    post: call("Pauses, resumes, advances or speeds up time.", {
      reply: ref("Time"),
      body: ref("TimeAction"),
      refusals: [400, 409],
    }),
  },
};

/** `post /api/nodes/{name}/{action}` is `postNodesNameAction`: names for the functions of generated clients. */
function operationIdOf(method: string, path: string): string {
  const words = path.split(/\W+/).filter((word) => word !== "" && word !== "api");
  return `${method}${words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join("")}`;
}

/** The playground's API as an OpenAPI document. */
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
        const named = Object.entries(operations).map(([method, operation]) => {
          return [method, { operationId: operationIdOf(method, path), ...operation }] as const;
        });
        return [path, Object.fromEntries(named)] as const;
      }),
    ),
    components: { schemas },
  };
}
