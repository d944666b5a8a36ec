import { describeApi } from "../../packages/lab/core/src/api/openapi/describe-api.ts";
import { generatedBy, splitSentences, table, toMarkdown } from "./markdown.ts";
import { formatField, type Schema } from "./schema-table.ts";

type Schemas = Readonly<Record<string, Schema>>;

interface Operation {
  readonly summary: string;
  readonly parameters?: readonly {
    name: string;
    in: string;
    description: string;
    required?: boolean;
  }[];
  readonly requestBody?: {
    readonly content?: Readonly<Record<string, { readonly schema?: Schema }>>;
  };
}

/** Renders docs/reference/http-api.md, an index of the OpenAPI document that a playground serves. */
export function renderHttpApi(): string {
  const { paths, components } = describeApi();
  const routes = Object.entries(paths).flatMap(([path, operations]) =>
    Object.entries(operations).map(([method, operation]) => [
      `\`${method.toUpperCase()} ${path}\``,
      describeRoute(operation as Operation, components.schemas as Schemas),
    ]),
  );
  return `# HTTP API

${generatedBy("write-reference.ts")}

\`leaderlab up\` serves this API at \`http://127.0.0.1:5170\`. \`leaderlab etcd --control PORT\` serves only the routes for etcd, its members, programs, faults and time.
This page lists the routes. The running lab describes them in full, with their parameters and responses, at \`/openapi.json\`.

\`\`\`
curl -X POST http://127.0.0.1:5170/api/nodes/lnd-1/kill
curl -d '{"kind":"partition","link":"lnd-2:etcd","forMs":10000}' http://127.0.0.1:5170/api/faults
curl -N http://127.0.0.1:5170/api/events
\`\`\`

There is no authentication, and \`/api/connections\` returns the nodes' macaroons, so keep the API on loopback.

An error is \`{"error": "…"}\`, usually with status 400 (invalid request, or etcd is down), 403 (the page or host name of another site), 404 (unknown route or name),
409 (not possible in the current state), 413 (body too large), 421 ([the URL has another lab's ID](lab.md#how-commands-find-a-lab)) or 503 (too many event streams).
It has \`"isInterrupted": true\` if a payment or another call of the counterparty timed out or lost its node midway, and so may have taken effect.

## Request bodies

A body is empty or a JSON object, whatever its \`Content-Type\`. Only \`PUT /api/etcd/dump\` takes JSON lines, up to 256 MiB.
A route answers 400 to any other kind, such as \`blocks=6\`, and to an unknown field or query parameter. It also answers 400 to a field that is in the query string instead of the body.

## Routes

Fields in bold are required. The name \`lnd\` means [the leader](lab.md).

${table(["route", "purpose"], routes)}
`;
}

function describeRoute({ summary, parameters = [], requestBody }: Operation, schemas: Schemas) {
  const list = (label: string, items: readonly string[]) =>
    items.length === 0 ? [] : [`${label}: ${items.join(", ")}`];
  const actions = parameters.filter(({ name }) => name === "action");
  const query = parameters.filter((parameter) => parameter.in === "query");
  const body = Object.values(requestBody?.content ?? {}).flatMap(({ schema = {} }) =>
    listFields(schema, schemas),
  );
  return [
    toMarkdown(splitSentences(summary)[0] ?? ""),
    ...actions.map(({ description }) => `Action: ${toMarkdown(description)}`),
    ...list(
      "Query",
      query.map(({ name, required }) => formatField(name, { required: required ? [name] : [] })),
    ),
    ...list("Body", body),
  ].join("<br>");
}

function listFields(schema: Schema, schemas: Schemas): readonly string[] {
  const name = schema.$ref?.split("/").at(-1);
  if (name === "FaultSpec") return ["a [fault](scenario-format.md#faults)"];
  if (name !== undefined) return listFields(schemas[name] ?? {}, schemas);
  if (schema.allOf !== undefined) return schema.allOf.flatMap((part) => listFields(part, schemas));
  return Object.keys(schema.properties ?? {}).map((field) => formatField(field, schema));
}
