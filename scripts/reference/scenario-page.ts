import { eventFields } from "../../packages/cluster/experiments/src/scenarios/event-kinds.ts";
import { scenarioJsonSchema } from "../../packages/cluster/experiments/src/scenarios/scenario.ts";
import {
  faultJsonSchema,
  faultKinds,
  faultNames,
  preferredFaultName,
} from "../../packages/cluster/faults/src/fault-table.ts";
import { generatedBy, table, toMarkdown } from "./markdown.ts";
import { fieldTable, formatField, type Schema } from "./schema-table.ts";

/** Renders docs/reference/scenario-format.md from the schema that validates scenario files. */
export function renderScenarioFormat(): string {
  const file: Schema = scenarioJsonSchema();
  const { steps, expect: _, ...settings } = file.properties ?? {};
  return `# Scenario format

${generatedBy("write-reference.ts")}

To write your first scenario, see [the guide](../guides/scenarios.md). \`leaderlab scenario schema\` prints a JSON Schema for your editor.

Fields in bold are required. Durations are strings such as \`500ms\`, \`5s\` or \`2m\`, but a field whose name ends in \`Ms\` takes a number of milliseconds.

## The file

${fieldTable({ ...file, properties: settings })}

For a cluster in the middle of an upgrade, write \`lndVersion: { lnd-1: 0.21.2, "*": 0.20.3 }\`. The older node [may refuse the database](../fidelity.md#the-database-across-releases).

The lists **\`steps\`** and **\`expect\`** are required as well.

## Steps

Each step waits for \`after\`, then for \`await\`, and then acts. A simulated scenario may last up to a day.

${fieldTable(steps?.items ?? {})}

After \`stop\` or \`kill\`, a node stays down until a \`start\`, even with \`supervised: true\`.

### etcd clients

An \`etcd\` step sends its request as the client that \`by\` names, to the member that \`at\` names. It does not wait for the response.

- \`deadline\` is the timeout of each attempt: 30 s by default, or 24 h for a \`lock\`. \`attempts\` is the maximum number of attempts, 1 by default.
- A \`put\` with \`expects\` writes only if the key still has that value. Otherwise, \`found\` in the \`etcdAnswered\` event has the actual value.
- A \`put\` with \`fencedBy\` writes only if the client still holds that lock. Otherwise, the event has \`isFencedOff: true\`.

<details><summary>A paused worker whose write is fenced off</summary>

[examples/scenarios/etcd-clients.yaml](../../examples/scenarios/etcd-clients.yaml)

</details>

## Processes

| name | on \`terminate\` and \`stop\` | \`wipe\` erases |
|---|---|---|
| \`lnd-1\` | A leader resigns. | its certificate and macaroons, but not the database |
| \`etcd\` | It refuses new calls at once, and exits after 7 s if a client has a stream open. Every member gets the signal. | all keys, leases and users |
| \`etcd-2\` | The same, and a leader first transfers its leadership. | its disk, after which it [cannot rejoin](etcd-server.md#a-member-that-lost-its-disk) |
| \`postgres\` | A fast shutdown (SIGINT) ends every session. | all tables |

A wiped process stays down until a \`start\`. After you wipe the database, the lab does not create a new wallet.

## Admin actions

${table(["action", "effect", "fields"], adminRows(steps?.items?.properties?.["admin"]))}

To enable authentication before lnd connects, set \`startsNodes: false\`, and start the nodes after \`addUser\` and \`enableAuth\`.

## Faults

The same objects work in \`inject\`, \`cluster.fault()\` and \`POST /api/faults\`. \`leaderlab fault KIND\` takes the fields as flags:
\`latencyMs: 200\` is \`--latency 200ms\`.

- \`link\` is \`FROM:TO\`, such as \`lnd-1:etcd\`, \`lnd-1:postgres\`, \`client:lnd-1\` or \`*:etcd\`. A fault with a link also takes a \`direction\`: \`both\` (the default), \`toServer\` or \`toClient\`.
- \`node\` is a node, or for \`pause\` also an etcd member.
- \`method\` is a method of etcd: \`Put\`, \`KV/Put\`, \`KV/*\` or \`*\`.
- \`rate\` is a probability above 0 and up to 1. \`count\` limits the number of affected requests.

${table(["kind", "effect", "fields"], faultRows())}

## Expectations

A PATTERN is the \`kind\` of an [event](#events) with any of its fields, such as \`{ kind: exited, node: lnd-1, code: 0 }\`. \`await\` takes one too.

| expectation | holds if |
|---|---|
| \`event: PATTERN\` | It happened. \`times: 2\` sets the exact count. \`within: [1s, 5s]\` bounds the time to the first match, from the start or from \`since: PATTERN\`. |
| \`never: PATTERN\` | It did not happen. |
| \`order: [PATTERN, …]\` | They happened in this order, possibly with other events in between. |
| \`{ window: overlap, lasts: [1s, 40s] }\` | At least one split brain lasted from 1 to 40 s. Add \`nodes\` to count only the windows of those nodes. |
| \`{ window: overlap, lasts: [0s, 5s] }\` | No split brain lasted over 5 s. A run without one passes too. |
| \`{ window: noInvoice, lasts: [0s, 25s] }\` | The longest downtime was in that range. It needs \`invoices\`, or \`--phases\`. |
| \`state: { lnd-1: down, lnd-2: SERVER_ACTIVE }\` | The nodes end in these states. |

A *window* is a period of degraded service: \`overlap\` (split brain), \`noLeader\` (no node serves), \`noInvoice\` (no invoice gets through) or \`leaderWithoutKey\` (a leader whose election key is gone).

## Inconclusive runs

A run is [inconclusive](troubleshooting.md#verdicts) in these cases:

- It has no expectations, or one that could not have failed, such as a \`never\` with a misspelled node.
- A fault or a step had no effect, such as a partition of a link without traffic.
- The run ended while an expected window was still open, or before a split brain that it rules out could begin.
- An older lnd served from [a newer release's database](../fidelity.md#the-database-across-releases). To accept that, expect \`event: { kind: notSimulated }\`.

With \`--json\`, the last object has the verdict in \`status\`, and these reasons in \`missing\`. Its \`evidence\` counts what was exercised. Times are in milliseconds.
With \`--phases\`, it has \`worst\` and \`splitBrainRuns\`, and a figure of \`null\` means that the cluster never recovered.
With \`--real --compare\`, it has \`firstDifference\`, the compared outcomes in \`facts\`, and the compared times in \`moments\`.

## Events

${table(["kind", "fields"], eventRows())}

- \`callEnded\` has the result of a \`call\` or \`unlock\` step, and \`etcdAnswered\` that of an \`etcd\` step. Their \`code\` is gRPC's, such as \`UNAVAILABLE\`.
- \`killedBy\` is \`watchdog\` if the node's watchdog killed it.
- \`campaigning\` means that a node has begun its campaign, and \`queued\` that its election key has appeared in etcd.
- \`deposedWrite\` means that a node wrote to the database after it lost its election key.
- \`changeSeen\` is an update from a \`watch\`. \`proxyTurned\` means that the proxy switched nodes, and \`knobsTurned\` that a node's \`--sim.*\` settings changed.
- \`leaseExpired\` also reports a key that was removed. \`removedBy\` is then \`revokeLease\`, \`deleteKey\`, \`wipe\` or \`watchdog\`.
- A \`failover\` counts from when the leader was killed, began to stop or lost its lease. After a pause or a partition, clients can be down for longer than that.
`;
}

/** Returns one row for all kinds of event that have the same fields. */
function eventRows(): readonly (readonly string[])[] {
  const formatNames = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(", ");
  const kindsByFields = new Map<string, readonly string[]>();
  for (const [kind, fields] of Object.entries(eventFields)) {
    const names = formatNames(Object.keys(fields));
    kindsByFields.set(names, [...(kindsByFields.get(names) ?? []), kind]);
  }
  return [...kindsByFields].map(([fields, kinds]) => [formatNames(kinds), fields]);
}

function adminRows({ oneOf = [] }: Schema = {}): readonly (readonly string[])[] {
  return oneOf.map(({ description = "", properties: { action, ...fields } = {} }) => [
    `\`${action?.const}\``,
    toMarkdown(description),
    Object.keys(fields)
      .map((field) => `**\`${field}\`**`)
      .join(", "),
  ]);
}

/** The fields that the page explains once, above the table of faults. */
const sharedFaultFields = ["link", "node", "method", "rate", "count"];

function faultRows(): readonly (readonly string[])[] {
  const { oneOf = [] }: Schema = faultJsonSchema();
  const isForScenarios = (_: Schema, index: number) =>
    faultNames[index] !== undefined && faultNames[index] !== "lndError";
  return oneOf.filter(isForScenarios).map((schema) => {
    const { kind, direction: _, ...fields } = schema.properties ?? {};
    const name = kind?.const as keyof typeof faultKinds;
    const described = Object.entries(fields).map(([field, { description }]) =>
      description === undefined || sharedFaultFields.includes(field)
        ? formatField(field, schema)
        : `${formatField(field, schema)}: ${toMarkdown(description)}`,
    );
    const { summary, runtimes, on } = faultKinds[name];
    const place = runtimes.includes("sockets") ? "on sockets" : "in memory";
    const runtimeNote = runtimes.length === 1 ? ` (${place} only)` : "";
    return [
      `\`${preferredFaultName(name)}\``,
      `${toMarkdown(summary)}${on === "postgres" ? " (not on PGlite)" : runtimeNote}`,
      described.join("<br>"),
    ];
  });
}
