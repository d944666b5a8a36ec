import {
  faultJsonSchema,
  faultKinds,
  faultNames,
  preferredFaultName,
} from "../../packages/cluster/src/faults/fault-table.ts";
import { scenarioJsonSchema } from "../../packages/cluster/src/scenarios/scenario.ts";
import { generatedBy, table, toMarkdown } from "./markdown.ts";
import { fieldTable, formatField, type Schema } from "./schema-table.ts";

/** Renders docs/scenario-format.md from the schema that validates scenario files. */
export function renderScenarioFormat(): string {
  const file: Schema = scenarioJsonSchema();
  const { steps, expect: _, ...settings } = file.properties ?? {};
  return `# Scenario format

${generatedBy("write-reference.ts")}

To write your first scenario, see [Break a cluster](scenarios.md). \`leaderlab scenario schema\` prints the full JSON schema, for your editor.
Fields in bold are required. Durations are strings such as \`500ms\`, \`5s\` or \`2m\`.

## The file

${fieldTable({ ...file, properties: settings })}

Two lists are required as well: **\`steps\`** (below) and **\`expect\`** ([expectations](scenarios.md#expectations)).

## Steps

${fieldTable(steps?.items ?? {})}

## Admin actions

${table(["action", "effect", "fields"], adminRows(steps?.items?.properties?.["admin"]))}

## Faults

The same objects work in \`inject\`, \`cluster.inject()\` and \`POST /api/faults\`. \`leaderlab fault KIND\` takes the fields as flags:
\`latencyMs: 200\` is \`--latency 200ms\`.

- \`link\` is \`FROM:TO\`, such as \`lnd-1:etcd\`, \`client:lnd-1\` or \`*:etcd\`. A fault with a link also takes a \`direction\`: \`both\` (the default), \`toServer\` or \`toClient\`.
- \`node\` is a node or an etcd member.
- \`method\` is a method of etcd: \`Put\`, \`KV/Put\`, \`KV/*\` or \`*\`.
- \`rate\` is a probability above 0 and up to 1. \`count\` limits the number of affected requests.

${table(["kind", "effect", "fields"], faultRows())}
`;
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
    const { summary, fabrics, on } = faultKinds[name];
    const runtimeNote = fabrics.includes("sockets") ? "" : " (in memory only)";
    return [
      `\`${preferredFaultName(name)}\``,
      `${toMarkdown(summary)}${on === "postgres" ? " (in scenarios only)" : runtimeNote}`,
      described.join("<br>"),
    ];
  });
}
