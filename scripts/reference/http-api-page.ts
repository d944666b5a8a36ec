import { describeApi } from "../../packages/lab/core/src/api/openapi/describe-api.ts";
import { bulletList, codeList, generatedBy } from "./markdown.ts";

/** Groups the routes by the first part of their path after `/api/`. */
const groups: Readonly<Record<string, readonly string[]>> = {
  "The lab": ["snapshot", "connections", "network", "lab", "time", "timeline", "events"],
  "[Invoices and payments](counterparty.md)": ["invoices", "payments"],
  "Your app's calls": ["calls", "missed-events"],
  "Nodes and peers": ["nodes", "peers"],
  "The chain and channels": ["chain", "channels"],
  "[Faults](scenario-format.md#faults)": ["faults", "invariants"],
  "[Sweeps](sweep.md)": ["points", "sweeps"],
  "etcd and its clients": ["etcd", "programs"],
};

/** Renders docs/reference/http-api.md, an index of the OpenAPI document that a lab serves. */
export function renderHttpApi(): string {
  const routes = Map.groupBy(Object.keys(describeApi().paths), findGroup);
  const items = [...Object.keys(groups), "Others"].map(
    (group) => `${group}: ${codeList(routes.get(group) ?? [])}`,
  );
  return `# HTTP API

${generatedBy("write-reference.ts")}

\`leaderlab up\` serves this API at \`http://127.0.0.1:5170\`. \`leaderlab etcd --control PORT\` serves only the routes for etcd, faults and time.

\`\`\`
curl -X POST http://127.0.0.1:5170/api/nodes/lnd-1/kill
curl -d '{"kind":"partition","link":"lnd-2:etcd","forMs":10000}' http://127.0.0.1:5170/api/faults
curl -N http://127.0.0.1:5170/api/events
\`\`\`

There is no authentication, and \`/api/connections\` returns the nodes' macaroons, so keep the API on loopback.

## Request bodies

A body is empty or a JSON object, whatever its \`Content-Type\`. Only \`PUT /api/etcd/dump\` takes JSON lines, up to 256 MiB. An unknown field or query parameter is an error.

## Errors

An error's body is \`{"error": "…"}\`. It also has \`"isInterrupted": true\` if a call of the counterparty, such as a payment, was interrupted and may have taken effect. What [real nodes cannot do](../guides/real-lab.md#skip-what-needs-the-simulation) gets status 409 and \`"code": "LAB_UNSUPPORTED"\`.

- 400: The request is invalid, or etcd is down.
- 403: The request came from another site's page, or used a public DNS name. Use an IP address, this machine's name, a name without a dot, or one under \`.localhost\`, \`.local\`, \`.internal\` or \`.home.arpa\`.
- 404: The route or the name is unknown.
- 409: The action is not possible in the current state.
- 413: The body is too large.
- 421: [The URL has another lab's ID](lab.md#how-commands-find-a-lab).
- 503: There are too many event streams.

## Routes

A running lab describes each route's methods, parameters and responses at \`/openapi.json\`. As a node's name, \`lnd\` means the leader.

${bulletList(items)}
`;
}

function findGroup(path: string): string {
  const [, , resource = ""] = path.split("/");
  return Object.entries(groups).find(([, names]) => names.includes(resource))?.[0] ?? "Others";
}
