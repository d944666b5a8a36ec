/**
 * Generates docs/fidelity.md, which lists what is simulated, what is refused, and what differs. The
 * method and flag tables come from the code, and the differences from fidelity/differences.ts. `npm
 * run gen` runs this script, and test/fidelity.test.ts fails if the page is stale.
 */
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startEtcd } from "@leaderlab/etcd-server";
import type { MethodDefinition } from "@leaderlab/proto";
import * as etcd from "@leaderlab/proto/etcd";
import { type CallSettings, createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { flagTable } from "../packages/etcd-server/src/command/config/flag-table.ts";
import { lndFlagRows } from "../packages/lnd-node/src/config/release-flags.ts";
import { type Difference, etcdDifferences, lndDifferences } from "./fidelity/differences.ts";
import { renderLndIncidents } from "./fidelity/lnd-incidents.ts";
import { renderLndMethods } from "./fidelity/lnd-methods.ts";
import { renderLndStories } from "./fidelity/lnd-stories.ts";
import { codeList, table } from "./fidelity/markdown.ts";

const services = [
  etcd.kv,
  etcd.watch,
  etcd.lease,
  etcd.cluster,
  etcd.maintenance,
  etcd.auth,
  etcd.election,
  etcd.lock,
  etcd.health,
];
const page = new URL("../docs/fidelity.md", import.meta.url);

/** Renders the page as Markdown. */
export async function renderFidelity(): Promise<string> {
  const etcdFlags = flagTable.map(([name, , , effect]) => [
    codeList([`--${name}`]),
    effect.replace("noEffect", "no effect"),
  ]);
  const lndFlags = lndFlagRows
    .filter(({ effect }) => effect === "used")
    .map(({ name, description }) => [codeList([`--${name}`]), description]);
  return `# Fidelity

leaderlab aims to behave like etcd 3.6.16 and lnd (master of August 2026, or [an older version](lnd-versions.md)).
Each method and flag is simulated, refused with an error that names it, or listed as having no effect. Those tables come from
the code (\`npm run gen\`). The lists of differences cover what is known, and are not complete. Our etcd is tested
against the real one. Our lnd follows recorded responses and lnd's source, and only models the Lightning protocol and
the chain: test against a real lnd before you move real funds.

- etcd: [differences](#etcd), [methods](#etcd-methods), [flags](#etcd-flags)
- lnd: [differences](#lnd), [recorded incidents](#recorded-incidents), [recorded stories](#recorded-stories), [methods](#lnd-methods), [flags](#lnd-flags)

## etcd

${differenceTable(etcdDifferences)}

### etcd methods

${table(["method", "status"], await etcdMethods())}

## lnd

${differenceTable(lndDifferences)}

### Recorded incidents

${renderLndIncidents()}

### Recorded stories

A story is a sequence of calls on three nodes, recorded on a real lnd network and replayed on leaderlab in CI. A step is equal if its
status, error text and every field match, apart from random values and times. \`npm run story -- main\` prints the differences.

${renderLndStories()}

### lnd methods

A served method can still refuse a rare combination of fields, or a call that needs a chain if the node has none. The
error then ends in "is not simulated".

${renderLndMethods()}

## Flags

### etcd flags

Setting a flag that has no effect is reported in the log.

${table(["flag", "status"], etcdFlags.sort())}

### lnd flags

These flags work. Every other flag of the simulated release is parsed, has no effect, and prints a notice. Flags of lnd's test
builds, such as \`--dev.*\` and \`--protocol.anchors\`, print a warning; \`--sim.strict\` rejects them, as a release build does.

${table(["flag", "effect"], lndFlags.sort())}
`;
}

function differenceTable(differences: readonly Difference[]): string {
  return table(
    ["topic", "behaviour in leaderlab"],
    differences.map(({ topic, description }) => [topic, description]),
  );
}

/**
 * The deadline of each call. A method that is still blocked then, for example on a lock, counts as
 * served.
 */
const callTimeoutMs = 500;

/** Starts a server and calls every method, to find out which methods are implemented. */
async function etcdMethods(): Promise<string[][]> {
  const server = await startEtcd({ clock: createVirtualClock(), random: createSeededRandom(1) });
  const client = createRpcClient(server.endpoint.replace("http://", ""));
  const clock = createRealClock();
  const rows: string[][] = [];
  try {
    for (const service of services) {
      for (const method of Object.values(service.methods)) {
        const name = `${service.name.split(".").at(-1)}.${method.name}`;
        const settings = { deadline: clock.now() + callTimeoutMs };
        const isServed = await isImplemented(() => firstResponse(client, method, settings));
        rows.push([codeList([name]), isServed ? "served" : "refused"]);
      }
    }
  } finally {
    client.close();
    await server.stop();
  }
  return rows;
}

/**
 * Calls a method of any kind with an empty request, and waits for its first response or the end of
 * its stream.
 */
async function firstResponse(
  client: RpcClient,
  method: MethodDefinition,
  settings: CallSettings,
): Promise<void> {
  if (method.kind === "unary") return void (await client.unary(method as never, {}, settings));
  const stream = method.kind === "bidi" ? client.bidi(method as never, settings) : undefined;
  stream?.end();
  for await (const _ of stream ?? client.serverStream(method as never, {}, settings)) return;
}

async function isImplemented(call: () => Promise<unknown>): Promise<boolean> {
  try {
    await call();
    return true;
  } catch (error) {
    return (error as { code?: string }).code !== "UNIMPLEMENTED";
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(page, await renderFidelity());
