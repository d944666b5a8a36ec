/** Runs commands without `--dir`, as a user does in a project that has a `.lab`. */
import assert from "node:assert/strict";
import { mkdirSync, readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { startLab } from "@leaderlab/lab-core";
import { runToEnd } from "../harness/child-process.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

/** Like Go, lncli takes the home folder from the system. This keeps it away from a real ~/.lnd. */
const useHomeVariable = `--import=data:text/javascript,
  import os from "node:os";
  import { syncBuiltinESMExports } from "node:module";
  os.userInfo = () => ({ homedir: process.env.HOME });
  syncBuiltinESMExports();`;

async function startProject() {
  const folder = temporaryFolder();
  const project = join(folder.path, "Bob's shop");
  const cwd = join(project, "src", "payments");
  mkdirSync(cwd, { recursive: true });
  const lab = await startLab({ dir: join(project, ".lab") });
  return {
    lab,
    home: folder.path,
    // The lab's own URL stands in for the default one, which another test may be using.
    run: (line: string, env = {}) =>
      runToEnd([process.execPath, useHomeVariable, leaderlabBin, ...line.split(" ")], {
        cwd,
        env: { HOME: folder.path, LEADERLAB_API: lab.apiUrl, ...env },
      }),
    [Symbol.asyncDispose]: () => lab.stop().finally(folder[Symbol.dispose]),
  };
}

test("every kind of command finds the project's lab, also after it has stopped", async () => {
  await using project = await startProject();
  const { lab, run } = project;
  const info = JSON.parse((await run("lncli -n regtest getinfo")).output);
  assert.equal(info.identity_pubkey, lab.node("lnd").pubkey);
  assert.equal(Number((await run("bitcoin-cli getblockcount")).output), info.block_height);
  assert.equal((await run("down")).code, 0);
  for (const line of ["status", "mine 1", "lncli getinfo", "bitcoin-cli getblockcount"]) {
    const { code, output } = await run(line);
    assert.equal(code, 1, line);
    assert.match(output, /`npx --no leaderlab up --dir \.\.\/\.\.\/\.lab`/, line);
  }
  for (const line of ["lncli --version", "lncli addinvoice --help", "bitcoin-cli -help"])
    assert.equal((await run(line)).code, 0, line);
});

test("lncli calls the lab, even beside a ~/.lnd, unless a flag or a variable names another node", async () => {
  await using project = await startProject();
  const assertNoLab = async (line: string, env = {}) =>
    assert.match((await project.run(line, env)).output, /could not load TLS cert file/, line);
  await assertNoLab("lncli --network=mainnet getinfo");
  await assertNoLab(`lncli --lnddir=${project.home} getinfo`);
  await assertNoLab("lncli getinfo", { LNCLI_RPCSERVER: "localhost:1" });
  mkdirSync(join(project.home, ".lnd"));
  await assertNoLab("lncli --rpcserver=localhost:1 getinfo");
  assert.match((await project.run("lncli --network=regtest getinfo")).output, /"identity_pubkey"/);
  assert.match((await project.run("lncli --node alice getinfo")).output, /"alias": +"alice"/);
});

test("a lab starts for a user ID without a passwd entry", async () => {
  using folder = temporaryFolder();
  const noEntry = useHomeVariable.replace(
    "({ homedir: process.env.HOME })",
    "{ throw new Error(); }",
  );
  const script = `import { startLab } from "leaderlab"; await (await startLab()).stop();`;
  const command = [process.execPath, noEntry, "--input-type=module", "--eval", script] as const;
  const { code, output } = await runToEnd(command, { cwd: root, env: { HOME: folder.path } });
  assert.equal(code, 0, output);
});

for (const options of [{}, { db: "etcd" }] as const) {
  test(`bin/lncli calls its lab without Node on the PATH (${JSON.stringify(options)})`, async () => {
    using folder = temporaryFolder();
    await using lab = await startLab(
      options.db ? options : { dir: join(folder.path, "Bob's lab") },
    );
    const env = { PATH: join(dirname(lab.status().envPath), "bin") };
    const script = "lncli --lnddir=/root/.lnd addinvoice --memo 'a  b' 5 && lncli listinvoices";
    assert.match((await runToEnd(["/bin/sh", "-c", script], { env })).output, /"memo": +"a {2}b"/);
  });
}

test("a lab adds nothing to a bin folder that it did not create", async () => {
  using folder = temporaryFolder();
  const bin = join(folder.path, "bin");
  mkdirSync(bin);
  await using _lab = await startLab({ dir: folder.path });
  assert.deepEqual(readdirSync(bin), []);
});
