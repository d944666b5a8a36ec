import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { type Cluster, type MemoryClusterOptions, startCluster } from "@leaderlab/cluster-core";
import { build } from "esbuild";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

/** Bundles a package for browsers, and lists the Node modules that it still imports. */
async function bundleForBrowsers(entry: string) {
  const { metafile, outputFiles } = await build({
    stdin: { contents: `export * from "${entry}"`, resolveDir: join(root, "test") },
    bundle: true,
    write: false,
    metafile: true,
    format: "cjs",
    platform: "browser",
    target: "es2025",
    external: ["buffer", "node:*"],
    logLevel: "silent",
  });
  const [output] = Object.values(metafile.outputs);
  const [file] = outputFiles;
  assert.ok(output !== undefined && file !== undefined);
  const modules = new Set(output.imports.map(({ path }) => path.replace(/^node:/, "")));
  return { text: file.text, modules: [...modules].sort() };
}

test("the file checker bundles for a browser, and only its shell's gzip needs Node", async () => {
  const { modules } = await bundleForBrowsers("../apps/public-api/src/contract-lint.ts");
  assert.deepEqual(modules, ["buffer", "zlib"]);
});

test("a simulation bundles for a browser, needs only Node's Buffer, and gives the same timeline", async () => {
  const { text, modules } = await bundleForBrowsers("../apps/public-api/src/cluster-memory.ts");
  assert.deepEqual(modules, ["buffer"]);

  using folder = temporaryFolder();
  const file = join(folder.path, "memory.cjs");
  writeFileSync(file, text);
  const { startMemoryCluster } = createRequire(import.meta.url)(file) as {
    startMemoryCluster(options: MemoryClusterOptions): Promise<Cluster>;
  };
  assert.deepEqual(await failover(startMemoryCluster), await failover(startCluster));
});

async function failover(start: (options: MemoryClusterOptions) => Promise<Cluster>) {
  await using cluster = await start({
    runtime: "memory",
    seed: 7,
    nodes: 3,
    ttl: 10,
  });
  await cluster.time.advance(2000);
  await cluster.node("lnd-1").kill();
  await cluster.time.advance(30_000);
  const { events } = cluster.timeline;
  assert.ok(events.some((event) => event.kind === "failover"));
  return events;
}
