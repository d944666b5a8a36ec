import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import { startNetwork } from "@leaderlab/cluster-core/standalone";
import { lightning, router } from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { needs, parts } from "../harness/required-part.ts";
import { RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { medianCpuMs, runCommand } from "./command-cpu.ts";
import { measureFirstQuestion } from "./first-question.ts";
import { measuredWith } from "./measured-with.ts";
import { measureStoredLab, type ResultRow } from "./stored-lab-speed.ts";

type Timing = readonly [what: string, medianMs: number];
type Network = Awaited<ReturnType<typeof startNetwork>>;

/** Times common tasks and returns the figures as Markdown. Requires a build. */
export async function measureEveryday(isQuick: boolean): Promise<string> {
  const timings = [
    await listInvoices(isQuick ? 1000 : 10_000),
    ...(await runCommands()),
    ...(await checkFiles(isQuick ? 200 : 2000)),
    ...(needs(parts.chromium).skip === false ? [await showQuestion(1), await showQuestion(6)] : []),
    await payAmongChannels(),
  ];
  const rows: readonly ResultRow[] = [
    ...timings.map(([what, ms]): ResultRow => [what, `${ms.toFixed(ms < 100 ? 1 : 0)} ms`]),
    ...(await measureStoredLab(isQuick)),
  ];
  return `## Everyday tasks

Measured by \`npm run bench -- --everyday\` on ${cpus().length} cores with ${measuredWith}:
medians of 5 runs, or of at least 300 payments. The idle lab is measured once, two minutes after its start.
Calls of lnd go over gRPC with TLS, and include the client's work in the same process.

| task | result |
|---|---|
${rows.map((row) => `| ${row.join(" | ")} |`).join("\n")}
`;
}

async function medianMs(runs: number, run: () => unknown): Promise<number> {
  const times: number[] = [];
  while (times.length < runs) {
    const startMs = performance.now();
    await run();
    times.push(performance.now() - startMs);
  }
  return times.sort((a, b) => a - b)[runs >> 1] ?? Number.NaN;
}

function connect(network: Network, name: string) {
  const { rpcAddress, cert, macaroon } = network.node(name);
  const client = createRpcClient(rpcAddress, { ca: Buffer.from(cert) });
  const options = { metadata: { macaroon } };
  const addInvoice = () => client.unary(lightning.methods.AddInvoice, { value: "100" }, options);
  return { client, options, addInvoice, [Symbol.dispose]: () => client.close() };
}

async function listInvoices(count: number): Promise<Timing> {
  await using network = await startNetwork();
  using node = connect(network, "alice");
  for (let added = 0; added < count; added++) await node.addInvoice();
  const ms = await medianMs(5, async () => {
    const request = { num_max_invoices: String(count) };
    const list = await node.client.unary(lightning.methods.ListInvoices, request, node.options);
    assert.equal(list.invoices.length, count);
  });
  return [`list ${count.toLocaleString("en")} invoices`, ms];
}

/** Times payments in a ring of ten nodes, each with channels to the next three. */
async function payAmongChannels(): Promise<Timing> {
  const nodes = Array.from({ length: 10 }, (_, index) => `node${index}`);
  const channels = nodes.flatMap((from, index) =>
    [1, 2, 3].map((step) => ({ from, to: `node${(index + step) % 10}`, capacity: 1_000_000 })),
  );
  await using network = await startNetwork({ nodes, channels });
  using payer = connect(network, "node0");
  using payee = connect(network, "node5");
  const invoices: string[] = [];
  while (invoices.length < 300) invoices.push((await payee.addInvoice()).payment_request);
  const ms = await medianMs(invoices.length, async () => {
    const request = { payment_request: invoices.pop() ?? "", fee_limit_sat: "100" };
    const updates = payer.client.serverStream(router.methods.SendPaymentV2, request, payer.options);
    let status = "";
    for await (const update of updates) status = update.status;
    assert.equal(status, "SUCCEEDED");
  });
  return [`pay over two hops among ${channels.length} channels`, ms];
}

async function runCommands(): Promise<readonly Timing[]> {
  using folder = temporaryFolder();
  await using _lab = await RunningLab.start(folder.path);
  const lines = ["mine 1", "timing --simulate 20"];
  return lines.map((line) => {
    const args = [...line.split(" "), ...(line.startsWith("mine") ? ["--dir", folder.path] : [])];
    return [`\`${line}\`, in CPU time`, medianCpuMs(...args)];
  });
}

async function showQuestion(slowdown: number): Promise<Timing> {
  const times = await measureFirstQuestion(slowdown);
  const how = slowdown === 1 ? "" : `, CPU slowed ${slowdown} times`;
  return [`paint the first question of \`/learn/\`${how}`, times[times.length >> 1] ?? Number.NaN];
}

const otherManifest = (name: string) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers:
        - { name: web, image: nginx, readinessProbe: { httpGet: { path: /, port: 80 } } }
`;

/** A repository's other files, by extension. Some mention lnd without deploying it. */
const otherFiles: readonly (readonly [extension: string, text: (name: string) => string])[] = [
  ["yaml", otherManifest],
  [
    "yaml",
    (name) =>
      `apiVersion: v1\nkind: Service\nmetadata: { name: ${name} }\nspec: { selector: { app: ${name} }, ports: [{ port: 80 }] }\n`,
  ],
  [
    "json",
    (name) =>
      JSON.stringify({ name, description: "a client of lnd", scripts: { test: "node --test" } }),
  ],
  ["sh", (name) => `#!/bin/sh\n# Builds ${name}, which talks to lnd.\nmake ${name}\n`],
  [
    "conf",
    (name) =>
      `server {\n  server_name ${name};\n  location / { proxy_pass http://127.0.0.1:3000; }\n}\n`,
  ],
];

async function checkFiles(count: number): Promise<readonly Timing[]> {
  using folder = temporaryFolder();
  writeFileSync(join(folder.path, "lnd.yaml"), runCommand("generate", "kubernetes").stdout);
  for (let index = 1; index < count; index++) {
    const [extension, text] = otherFiles[index % otherFiles.length] ?? assert.fail();
    writeFileSync(join(folder.path, `web-${index}.${extension}`), text(`web-${index}`));
  }
  return [
    [
      "`check` one probe, in CPU time",
      medianCpuMs("check", "--command", "lncli state | grep -q SERVER_ACTIVE"),
    ],
    [
      `\`check\` ${count.toLocaleString("en")} files, one of them a cluster of lnd, in CPU time`,
      medianCpuMs("check", folder.path),
    ],
  ];
}
