import assert from "node:assert/strict";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

/** Imitates two things of Node on Windows: the platform's name, and that listening on a file's path fails. */
const imitation = `
  import { Server } from "node:net";
  import { tmpdir } from "node:os";
  process.env.TEMP = tmpdir();
  Object.defineProperty(process, "platform", { value: "win32" });
  const { listen } = Server.prototype;
  Server.prototype.listen = function (path, ...rest) {
    if (typeof path !== "string") return listen.call(this, path, ...rest);
    const error = new Error("listen EACCES: permission denied " + path);
    Object.assign(error, { code: "EACCES", syscall: "listen", port: -1 });
    process.nextTick(() => this.emit("error", error));
    return this;
  };`;
const preload = `data:text/javascript,${encodeURIComponent(imitation)}`;
const windowsNode = [process.execPath, "--import", preload] as const;
const advice = /Windows.* WSL/;

/** Runs a copy of a script where it can find no npm, so that it fails as soon as it tries to install anything. */
async function runScript(name: string, args: readonly string[], scriptShell = "") {
  using folder = temporaryFolder();
  for (const path of ["scripts", "package.json"])
    cpSync(join(root, path), join(folder.path, path), { recursive: true });
  const env = { PATH: "", npm_execpath: "", npm_config_script_shell: scriptShell };
  return await runToEnd([...windowsNode, join(folder.path, "scripts", name), ...args], { env });
}

test("npm start points to WSL before cmd.exe reaches exec, which it lacks", async () => {
  const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const guard = "require-posix-shell.mjs";
  for (const line of Object.values<string>(scripts).filter((text) => text.includes("exec ")))
    assert.ok(line.startsWith(`node scripts/${guard} && `), line);
  for (const shell of ["", "C:\\Program Files\\PowerShell\\7\\pwsh.exe"]) {
    const { code, output } = await runScript(guard, [], shell);
    assert.equal(code, 1, shell);
    assert.match(output, advice);
  }
  const inGitBash = await runScript(guard, [], "C:\\Program Files\\Git\\bin\\bash.exe");
  assert.deepEqual([inGitBash.code, inGitBash.output], [0, ""]);
});

test("npm test points to WSL before it installs anything, but still tries tests that are named", async () => {
  const all = await runScript("test.mjs", []);
  assert.equal(all.code, 1);
  assert.match(all.output, advice);
  assert.doesNotMatch(all.output, /installing/);
  assert.match((await runScript("test.mjs", ["packages/raft"])).output, /^leaderlab: installing/);
});

const anyPort = "127.0.0.1:0";
const commands = [
  "up --dir=lab --port=0 --rpc-port=0 --rest-port=0 --etcd-port=0",
  `lnd --lnddir=lnd --bitcoin.regtest --rpclisten=${anyPort} --restlisten=${anyPort}`,
  `etcd --snapshot-on-exit --listen-client-urls=http://${anyPort} --advertise-client-urls=http://${anyPort}`,
];
for (const args of commands.map((line) => line.split(" "))) {
  test(`leaderlab ${args[0]} points to WSL when it has to lock its files`, async () => {
    using folder = temporaryFolder();
    const command = [...windowsNode, leaderlabBin, ...args] as const;
    const { code, output } = await runToEnd(command, { cwd: folder.path });
    assert.equal(code, 1, output);
    assert.match(output, advice);
    assert.doesNotMatch(output, /unexpected|permission denied|^ +at /m);
  });
}

test("the library points to WSL where it needs a Unix socket, and runs an etcd without one", async () => {
  using folder = temporaryFolder();
  const script = `
    import { createRealClock } from "leaderlab/clock";
    import { startEtcd } from "leaderlab/etcd";
    import { createFolderNetwork, LabStore } from "leaderlab/lnd";
    const [folder, clock] = [process.argv[1], createRealClock()];
    const print = (error) => console.log(error.message);
    await LabStore.open(folder + "/lab.db", { clock, realClock: clock }).catch(print);
    await createFolderNetwork(folder, clock).join("02ab", () => {}).catch(print);
    const etcd = await startEtcd();
    await etcd.stop();
    console.log("etcd ran");`;
  const command = [...windowsNode, "--input-type=module", "-e", script, folder.path] as const;
  const { output } = await runToEnd(command, { cwd: root });
  const [store = "", network = "", etcd] = output.split("\n");
  assert.match(store, advice);
  assert.match(network, advice);
  assert.equal(etcd, "etcd ran");
});
