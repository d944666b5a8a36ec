import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { entryPoints, importEach, readSnapshot } from "../compatibility/published-names.ts";
import { root } from "../tidy/source-files.ts";
import type { InstalledCopy } from "./installed-copy.ts";

const modules = [...entryPoints.keys()];

/** Checks that every module can be imported, and has exactly the values in the snapshot. */
export async function loadsModules(copy: InstalledCopy): Promise<void> {
  const script = `for (const module of ${JSON.stringify(modules)})
    for (const name in await import(module)) console.log(module, name);`;
  const { code, output } = await copy.run("node", "--input-type=module", "-e", script);
  assert.equal(code, 0, output);
  const values = readSnapshot().filter(({ kind }) => kind === "value");
  assert.deepEqual(
    output.trim().split("\n").sort(),
    values.map(({ module, name }) => `${module} ${name}`).sort(),
  );
}

/** Checks that every name has a type, for both Node and bundlers, and that a compiled program runs. */
export async function hasTypes(copy: InstalledCopy): Promise<void> {
  const program = `${importEach(readSnapshot())}
import { startEtcd } from "leaderlab/etcd";
await using etcd = await startEtcd();
const endpoint: string = etcd.endpoint;
console.log(endpoint);
`;
  writeFileSync(join(copy.folder, "use.ts"), program);
  const tsc = join(root, "node_modules/typescript/bin/tsc");
  const flags = "--strict --target es2022 --lib es2023,esnext.disposable --types node".split(" ");
  for (const target of [
    ["--module", "preserve", "--noEmit"],
    ["--module", "node16"],
  ]) {
    const { code, output } = await copy.run("node", tsc, "use.ts", ...target, ...flags);
    assert.equal(code, 0, output);
  }
  const { code, output } = await copy.run("node", "use.js");
  assert.equal(code, 0, output);
  assert.match(output, /^http:\/\/127\.0\.0\.1:\d+$/m);
}
