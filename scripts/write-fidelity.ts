/**
 * Writes docs/fidelity.md: what is simulated, what is refused, and the differences. The tables come from the code; the
 * text about differences is in fidelity/differences.ts. `npm run gen` runs it; test/fidelity.test.ts fails when the
 * page is stale.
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
import { lndFlagRows } from "../packages/lnd-node/src/config/lnd-flags.ts";
import { type Difference, etcdDifferences, lndDifferences } from "./fidelity/differences.ts";
import { renderLndMethods } from "./fidelity/lnd-methods.ts";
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

/** The page as text. */
export async function renderFidelity(): Promise<string> {
  const etcdFlags = flagTable.map(([name, , , effect]) => [
    codeList([`--${name}`]),
    effect.replace("noEffect", "no effect"),
  ]);
  const lndFlags = lndFlagRows
    .filter(({ effect }) => effect === "used")
    .map(({ name, description }) => [codeList([`--${name}`]), description]);
  return `# Fidelity

leaderlab aims to answer clients as etcd 3.6.16 and lnd (master of August 2026, or [an older version](upgrade.md)) do.
The methods and flags below are either simulated, refused by name, or listed as having no effect; these tables come from
the code (\`npm run gen\`). The tables of differences list the known ones and are not complete. Our etcd is tested
against the real one. Our lnd follows recorded responses and lnd's source, and only models the Lightning protocol and
the chain: test against a real lnd before you move real funds.

- etcd: [differences](#etcd), [methods](#etcd-methods), [flags](#etcd-flags)
- lnd: [differences](#lnd), [methods](#lnd-methods), [flags](#lnd-flags)

## etcd

${differenceTable(etcdDifferences)}

### etcd methods

${table(["method", "status"], await etcdMethods())}

## lnd

${differenceTable(lndDifferences)}

### lnd methods

A served method can still refuse a rare combination of fields, or a call that needs a chain on a node without one; the
error then ends in "is not simulated".

${renderLndMethods()}

## Flags

### etcd flags

A flag without effect is named in the log.

${table(["flag", "status"], etcdFlags.sort())}

### lnd flags

These flags work. Every other flag of a release of lnd is parsed, has no effect, and gets a notice. Flags of lnd's test
builds, such as \`--dev.*\` and \`--protocol.anchors\`, get a warning; \`--sim.strict\` refuses them, as a release does.

${table(["flag", "effect"], lndFlags.sort())}
`;
}

function differenceTable(differences: readonly Difference[]): string {
  return table(
    ["topic", "here"],
    differences.map(({ topic, here }) => [topic, here]),
  );
}

/** A method that waits, for example for a lock, counts as served. */
const waitMs = 500;

/** Calls every method of a running server. */
async function etcdMethods(): Promise<string[][]> {
  const server = await startEtcd({ clock: createVirtualClock(), random: createSeededRandom(1) });
  const client = createRpcClient(server.endpoint.replace("http://", ""));
  const clock = createRealClock();
  const rows: string[][] = [];
  try {
    for (const service of services) {
      for (const method of Object.values(service.methods)) {
        const name = `${service.name.split(".").at(-1)}.${method.name}`;
        const settings = { deadline: clock.now() + waitMs };
        const isServed = await answers(() => firstResponse(client, method, settings));
        rows.push([codeList([name]), isServed ? "served" : "refused"]);
      }
    }
  } finally {
    client.close();
    await server.stop();
  }
  return rows;
}

/** Calls a method of any kind with an empty request, until it responds or ends. */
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

async function answers(call: () => Promise<unknown>): Promise<boolean> {
  try {
    await call();
    return true;
  } catch (error) {
    return (error as { code?: string }).code !== "UNIMPLEMENTED";
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(page, await renderFidelity());
