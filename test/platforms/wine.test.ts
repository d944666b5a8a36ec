import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { build } from "esbuild";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { Project, type RunNode, testUserJourney } from "./user-journey.ts";

const needed = needs(parts.wine, parts.windowsNode, parts.lndClients);
const options = { ...needed, timeout: 600_000 };
const machine = temporaryFolder();
const env = {
  ...process.env,
  WINEPREFIX: join(machine.path, "prefix"),
  // Debian's Wine aborts if this is set.
  TMPDIR: undefined,
  // About one start of Wine in a few thousand fails to map its memory. Only this channel says so.
  WINEDEBUG: "-all,err+virtual",
  // Otherwise Wine offers to download its .NET runtime and its browser engine, and Wayland prints an error.
  WINEDLLOVERRIDES: "mscoree,mshtml,winewayland.drv=",
};

before(() => {
  if (needed.skip !== false) return;
  const { status } = spawnSync(parts.wine.program, ["winecfg", "-v", "win10"], {
    env,
    stdio: "ignore",
  });
  assert.equal(status, 0);
});
after(() => {
  for (const flag of ["--kill", "--wait"])
    spawnSync(`${parts.wine.program}server`, [flag], { env, stdio: "ignore" });
  machine[Symbol.dispose]();
});

let runCount = 0;

/** The output goes to a file, because Node under Wine cannot use a pipe that Linux has created. */
const runNode: RunNode = async (args, cwd) => {
  const path = join(machine.path, `output-${++runCount}`);
  const file = openSync(path, "a");
  const command = [parts.windowsNode.program, ...args];
  const child = spawn(parts.wine.program, command, { cwd, env, stdio: ["ignore", file, file] });
  closeSync(file);
  const [code, signal] = await once(child, "exit");
  return { code, signal, output: readFileSync(path, "utf8").trim() };
};

testUserJourney(runNode, needed);

test("a lab's database is compacted", options, async (t) => {
  const { folder } = new Project(t, runNode);
  const script = `
    import { createRealClock } from "@leaderlab/clock/real";
    import { LabStore } from "@leaderlab/lnd-sim";
    const clock = createRealClock();
    const store = await LabStore.open("lab.db", { clock, realClock: clock });
    for (let count = 0; count < 200; count++) {
      store.setRecord("record", String(count).padEnd(10_000));
      await store.save();
    }
    await store.close();`;
  // The store is not public, so the script is bundled with its sources.
  await build({
    stdin: { contents: script, resolveDir: folder },
    outfile: join(folder, "write.mjs"),
    bundle: true,
    format: "esm",
    platform: "node",
  });
  assert.deepEqual(await runNode(["write.mjs"], folder), { code: 0, signal: null, output: "" });
  assert.ok(statSync(join(folder, "lab.db")).size < 500_000);
});

test("what needs POSIX is refused at once, with a pointer to WSL", options, async (t) => {
  const project = new Project(t, runNode);
  writeFileSync(join(project.folder, "haproxy.cfg"), await project.succeed("generate", "haproxy"));
  for (const args of [
    ["race", "--begins", "working", "--", "node", "-e", "0"],
    ["scenario", "run", "three-leaders", "--real"],
    ["check", "--command", "lncli state", "--shell", "dash"],
    ["check", "haproxy.cfg"],
  ]) {
    const { code, output } = await project.run(...args);
    assert.match(output, /does not work on native Windows\..* WSL/, args.join(" "));
    assert.doesNotMatch(output, /unexpected/);
    assert.equal(code, 2, output);
  }
});
