import { channelSchema, peerNameSchema } from "@leaderlab/cluster-core/formats";
import {
  adminActionSchema,
  etcdRequestSchema,
  nodeCallSchema,
} from "@leaderlab/cluster-core/memory";
import { windowNames } from "@leaderlab/cluster-core/state";
import { durationRangeSchema, periodSchema, spanSchema } from "@leaderlab/cluster-core/time";
import { type FaultSpec, faultSchema } from "@leaderlab/cluster-faults";
import {
  latestRelease,
  parseLndRelease,
  replaceMaster,
  versionChoices,
} from "@leaderlab/lnd-node/release";
import * as z from "zod";

const node = z.string().min(1).describe("a node's name: lnd-1, lnd-2 …");

const target = z.string().min(1).describe("a node, an etcd member, etcd or postgres");

/** Matches events that have all of the given fields, with equal values. */
export const eventPatternSchema = z
  .looseObject({
    kind: z
      .string()
      .min(1)
      .describe("the event's kind, as in the timeline: state, elected, exited …"),
  })
  .describe("an event of the timeline with these fields");

/**
 * The type is deliberately loose, so that an object literal can describe any fault.
 * `cluster.inject` validates the fault at run time.
 */
const injectedFault: z.ZodType<FaultSpec | { kind: string }> = faultSchema;

const step = z
  .strictObject({
    after: spanSchema.exactOptional().describe("how long to wait before this step"),
    await: eventPatternSchema
      .exactOptional()
      .describe("waits for an event; one that has happened since the previous `await` also counts"),
    within: spanSchema.exactOptional().describe("how long to wait for it; default 2m"),
    start: target.exactOptional(),
    terminate: target.exactOptional().describe("like SIGTERM; does not wait for the exit"),
    stop: target.exactOptional().describe("like SIGTERM, and waits for the exit"),
    restart: target.exactOptional().describe("a stop and a start"),
    kill: target.exactOptional().describe("like kill -9; also works on an etcd client"),
    pause: target.exactOptional().describe("like SIGSTOP; also works on an etcd client"),
    resume: target.exactOptional().describe("ends a pause, like SIGCONT"),
    wipe: target.exactOptional().describe("kills it if it is running, and erases its data"),
    unlock: node
      .exactOptional()
      .describe("sends the wallet's password, like lncli unlock; does not wait for the response"),
    call: nodeCallSchema
      .exactOptional()
      .describe("calls a node without waiting; the result is recorded on the timeline"),
    admin: adminActionSchema
      .exactOptional()
      .describe("changes etcd as an operator would with etcdctl, and waits for the response"),
    inject: injectedFault.exactOptional().describe("injects a fault until it is undone"),
    as: z.string().min(1).exactOptional().describe("a name for the injected fault, for undo"),
    undo: z.string().min(1).exactOptional().describe("the name of an injected fault"),
    pay: z
      .strictObject({
        from: node,
        to: node.describe("a node or a peer, or lnd for the leader"),
        satoshis: z.int().min(1),
        invoice: z
          .string()
          .min(1)
          .exactOptional()
          .describe("names the invoice, so that a later step can pay it again"),
      })
      .exactOptional()
      .describe("makes a payment and waits for the result, which is recorded on the timeline"),
    mine: z.int().min(1).max(1000).exactOptional().describe("mines this many blocks"),
    etcd: etcdRequestSchema
      .exactOptional()
      .describe(
        "sends a request to etcd; the response is recorded on the timeline, where a later step can await it",
      ),
    moveLeader: z
      .string()
      .exactOptional()
      .describe("transfers etcd's leadership to this member, like etcdctl move-leader"),
  })
  .describe("one action; steps run in order");

/** One assertion about a run. */
export const expectationSchema = z.union([
  z.strictObject({
    event: eventPatternSchema,
    since: eventPatternSchema.exactOptional().describe("the last such event before it"),
    within: durationRangeSchema
      .exactOptional()
      .describe("the minimum and maximum time after that event, or after the start"),
    times: z.int().min(1).exactOptional().describe("the exact number"),
  }),
  z.strictObject({ never: eventPatternSchema }),
  z.strictObject({
    order: z
      .array(eventPatternSchema)
      .min(2)
      .describe("in this order, possibly with others in between"),
  }),
  z.strictObject({
    window: z
      .enum([...windowNames, "noInvoice"])
      .describe(
        "noInvoice is the longest time in which no invoice got through; it requires invoices",
      ),
    nodes: z.array(node).exactOptional(),
    lasts: durationRangeSchema.describe("minimum and maximum"),
  }),
  z.strictObject({ state: z.record(node, z.string()).describe("a wallet state of lnd, or down") }),
]);

/**
 * Restores a version that YAML read as a number: an unquoted 0.20 is 0.2. Files from leaderlab 1.0.0
 * can name `master`.
 */
export function formatLndVersion(version: string | number): string {
  return typeof version === "number" && version === Number(version.toFixed(2))
    ? version.toFixed(2)
    : replaceMaster(String(version));
}

const lndVersion = z.union([z.string(), z.number()]);
const lndVersions = z
  .union([...lndVersion.options, z.record(node, lndVersion)])
  .refine(
    (value) =>
      (typeof value === "object" ? Object.values(value) : [value]).every(
        (version) => parseLndRelease(formatLndVersion(version)) !== undefined,
      ),
    { error: `takes ${versionChoices}` },
  );

/** The schema of a scenario file. */
export const scenarioSchema = z.strictObject({
  version: z
    .literal([1, 2, 3], { error: "must be 1, 2 or 3; upgrade leaderlab to read a later version" })
    .exactOptional()
    .describe(
      "3, the default. With 1 or 2, lndVersion defaults to 0.21.8. With 1, takeovers are also about 2.7 s too fast",
    ),
  scenario: z
    .string()
    .regex(/^[a-z0-9-]+$/, { error: "may only contain a-z, 0-9 and -" })
    .describe("a name of a-z, 0-9 and -"),
  title: z.string().min(1),
  about: z.string().exactOptional(),
  nodes: z.int().min(1).max(1000).default(3),
  etcdMembers: z
    .int()
    .min(1)
    .max(7)
    .exactOptional()
    .describe("the number of etcd members; steps refer to them as etcd-1, etcd-2 …"),
  etcdFlags: z
    .array(z.string().regex(/^--[a-z][a-z0-9-]*(=.*)?$/, { error: "takes the form --name=value" }))
    .max(100)
    .exactOptional()
    .describe("extra etcd flags, such as --auth-token-ttl=3"),
  database: z
    .enum(["etcd", "postgres"])
    .exactOptional()
    .describe("where the nodes keep their data; default etcd. The election always uses etcd"),
  fence: z
    .boolean()
    .exactOptional()
    .describe(
      "the database serves only the node that opened it last, as Postgres does with the fence",
    ),
  watchdog: z
    .boolean()
    .exactOptional()
    .describe(
      "a node is killed when it loses its election key, or just before its lease can expire; needs a ttl of 10s or more",
    ),
  handover: z
    .boolean()
    .exactOptional()
    .describe(
      "the watchdog revokes a node's lease once lnd has exited, so `kill` is a crash of lnd and `pause` the loss of its machine; needs watchdog and fence",
    ),
  lndVersion: lndVersions
    .exactOptional()
    .describe(
      `the lnd version, such as 0.18.2, or one per node with * for the rest; default ${latestRelease.version}`,
    ),
  ttl: spanSchema.default("3s").describe("the session's TTL, in whole seconds"),
  healthCheck: z
    .strictObject({
      interval: spanSchema.exactOptional(),
      timeout: spanSchema.exactOptional(),
      attempts: z.int().min(0).exactOptional(),
      backoff: spanSchema.exactOptional(),
    })
    .exactOptional()
    .describe("the leader check; by default lnd's settings. lnd has none before 0.18.3"),
  lnd: z
    .record(node, z.array(z.string()))
    .exactOptional()
    .describe("extra lnd flags per node, or for all nodes under *"),
  wrongPassword: z
    .array(node)
    .exactOptional()
    .describe("nodes with a wrong password in their password file"),
  noPasswordFile: z
    .array(node)
    .exactOptional()
    .describe("nodes without a password file, which stay LOCKED until an unlock step"),
  startsNodes: z.boolean().default(true).describe("false: the nodes wait for a start action"),
  supervised: z
    .boolean()
    .default(false)
    .describe(
      "restarts a node after it exits by itself, after a `terminate` step, or after its watchdog kills it",
    ),
  restartDelay: periodSchema
    .exactOptional()
    .describe("how long the supervisor waits before a restart; default 5s"),
  proxy: z.boolean().default(false).describe("a leader-aware proxy in front of the nodes"),
  probes: z
    .boolean()
    .default(false)
    .describe("gives each node a readiness probe with the default timings of Kubernetes"),
  invoices: periodSchema
    .exactOptional()
    .describe(
      "a client adds an invoice at this interval. It calls the proxy if `proxy` is set, or else the ready nodes in turn if `probes` is set, or else a serving node",
    ),
  peers: z
    .array(peerNameSchema)
    .max(10)
    .default([])
    .describe("nodes outside the cluster, on the same chain"),
  channels: z.array(channelSchema).max(50).default([]).describe("channels to open at the start"),
  fabrics: z
    .array(z.enum(["memory", "sockets"]))
    .default(["memory", "sockets"])
    .describe("the values of --runtime that it may run with"),
  steps: z.array(step).max(1000),
  expect: z.array(expectationSchema).max(1000),
});

/** A scenario with every default filled in, as `readScenario` returns it. */
export type ParsedScenario = z.infer<typeof scenarioSchema>;

type OptionalSettings = "proxy" | "probes" | "peers" | "channels";

/**
 * A scenario: actions on a cluster, and the expected results. By default it has no proxy, probes,
 * peers or channels.
 */
export type Scenario = Omit<ParsedScenario, OptionalSettings> &
  Partial<Pick<ParsedScenario, OptionalSettings>>;

/** Fills in the settings that a scenario may omit. */
export function withDefaults(scenario: Scenario): ParsedScenario {
  return { proxy: false, probes: false, peers: [], channels: [], ...scenario };
}

/** One step of a scenario. */
export type ScenarioStep = Scenario["steps"][number];

/** One assertion about a run. */
export type Expectation = Scenario["expect"][number];

/** A partial event, which matches every event that has the same values in these fields. */
export type EventPattern = z.infer<typeof eventPatternSchema>;

/** The JSON schema of a scenario file, for editors. */
export function scenarioJsonSchema(): object {
  return z.toJSONSchema(scenarioSchema, { io: "input" });
}
