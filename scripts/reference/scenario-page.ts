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

To write your first scenario, see [the guide](../guides/scenarios.md). For completion in your editor, run \`leaderlab scenario schema > scenario.schema.json\`,
and start the file with \`# yaml-language-server: $schema=./scenario.schema.json\`.

Fields in bold are required. Durations are strings such as \`500ms\`, \`5s\` or \`2m\`, but a field whose name ends in \`Ms\` takes a number of milliseconds.

## The file

${fieldTable({ ...file, properties: settings })}

For a cluster in the middle of an upgrade, write \`lndVersion: { lnd-1: 0.21.2, "*": 0.20.3 }\`. The older node [may refuse the database](../fidelity.md#the-database-across-releases).

Two lists are required as well: **\`steps\`** (below) and **\`expect\`** ([expectations](scenario-results.md#expectations)).

## Steps

Each step waits for \`after\`, then for \`await\`, and then acts. A simulated scenario may last up to a day.

${fieldTable(steps?.items ?? {})}

After \`stop\` or \`kill\`, a node stays down until a \`start\`, even with \`supervised: true\`.

### etcd clients

An \`etcd\` step sends its request as the client that \`by\` names, to the member that \`at\` names. It does not wait for the response.

- \`deadline\` is the timeout of each attempt: 30 s by default, or 24 h for a \`lock\`. \`attempts\` is the maximum number of attempts, 1 by default.
- A \`put\` with \`expects\` writes only if the key still has that value. Otherwise, \`found\` in the \`etcdAnswered\` event has the actual value.
- A \`put\` with \`fencedBy\` writes only if the client still holds that lock. Otherwise, the event has \`isFencedOff: true\`.

Most built-in scenarios named \`etcd-…\` show what such clients see when a member dies, hangs or is partitioned.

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

A step that does not apply, such as \`resume\` without a pause, fails on a node, and is [inconclusive](scenario-results.md#inconclusive-runs) on etcd or Postgres.
A wiped process stays down until a \`start\`. After you wipe the database, the lab does not create a new wallet.

## Admin actions

${table(["action", "effect", "fields"], adminRows(steps?.items?.properties?.["admin"]))}

To enable authentication before lnd connects, start the nodes yourself:

\`\`\`yaml
lnd: { "*": [--db.etcd.user=lnd, --db.etcd.pass=first] }
startsNodes: false
steps:
  - admin: { action: addUser, user: lnd, password: first }
  - admin: { action: enableAuth }
  - start: lnd-1
\`\`\`

## Faults

The same objects work in \`inject\`, \`cluster.fault()\` and \`POST /api/faults\`. \`leaderlab fault KIND\` takes the fields as flags:
\`latencyMs: 200\` is \`--latency 200ms\`.

- \`link\` is \`FROM:TO\`, such as \`lnd-1:etcd\`, \`lnd-1:postgres\`, \`client:lnd-1\` or \`*:etcd\`. A fault with a link also takes a \`direction\`: \`both\` (the default), \`toServer\` or \`toClient\`.
- \`node\` is a node, or for \`pause\` also an etcd member.
- \`method\` is a method of etcd: \`Put\`, \`KV/Put\`, \`KV/*\` or \`*\`.
- \`rate\` is a probability above 0 and up to 1. \`count\` limits the number of affected requests.

${table(["kind", "effect", "fields"], faultRows())}

## Events

A pattern in \`await\` or in an [expectation](scenario-results.md#expectations) is a \`kind\` with any of its fields, such as \`{ kind: exited, node: lnd-1, code: 0 }\`.

${table(["kind", "fields"], eventRows())}

- \`callEnded\` has the result of a \`call\` or \`unlock\` step, and \`etcdAnswered\` that of an \`etcd\` step. Their \`code\` is gRPC's, such as \`OK\` or \`UNAVAILABLE\`. With \`repeatFor\`, each change of the result is an event.
- In \`killed\`, \`killedBy\` is \`watchdog\` if the node's watchdog did it, and \`reason\` then says why. Otherwise \`handover\` is \`true\` if the watchdog will try to revoke the lease.
- \`campaigning\` means that a node has a lease and has begun its campaign, and \`queued\` that its election key has appeared in etcd.
- \`deposedWrite\` means that a node wrote to the database after it lost its election key.
- \`notSimulated\` means that a node opened [a newer release's database](../fidelity.md#the-database-across-releases), and \`message\` says what real lnd would do.
- \`changeSeen\` is an update from the \`watch\` of an \`etcd\` step. \`proxyTurned\` means that the proxy switched nodes, and \`knobsTurned\` that a node's \`--sim.*\` settings changed.
- When a step or a client of the built-in etcd removes an election key, the event is \`leaseExpired\`, and \`removedBy\` is \`revokeLease\`, \`deleteKey\` or \`wipe\`. After a handover it is \`watchdog\`. With several etcd members, a key that an outside client deletes has no \`removedBy\`. Passwords never appear in events.
- A \`failover\` counts from when the leader was killed, began to stop or lost its lease. After a pause or a partition, clients can be down for longer than that.
- \`isDryRun\` marks the web UI's own [dry runs](lab.md#downtime), and \`invoicesPaused\` means that they have paused.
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
  return oneOf.slice(0, faultNames.length).map((schema) => {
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
