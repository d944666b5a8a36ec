import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import type { HeldNode } from "@leaderlab/check-held-nodes";
import { shells } from "@leaderlab/check-model";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { findProgram } from "@leaderlab/files/system";
import type { LncliCall, RunSettings } from "../common/run-settings.ts";
import { type ExecVariant, runExec } from "./exec-probe.ts";
import { ExecSandbox } from "./exec-sandbox.ts";
import { startLncliServer } from "./lncli-server.ts";
import { nodeShim } from "./lncli-shim.ts";

const clock = createRealClock();
const random = createSystemRandom();
const lndDir = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
after(() => rmSync(lndDir, { recursive: true, force: true }));

const node: HeldNode = {
  state: "SERVER_ACTIVE",
  ports: { rest: 30_001, rpc: 30_002 },
  guises: [],
  lndDir,
  certificatePath: join(lndDir, "tls.cert"),
  macaroonPath: join(lndDir, "admin.macaroon"),
};
const calls: LncliCall[] = [];
const settings: RunSettings = {
  clock,
  random,
  lncli: async (call) => {
    calls.push(call);
    if (call.argv.includes("hang"))
      await new Promise((end) => call.signal.addEventListener("abort", end));
    call.out('{\n    "state":  "SERVER_ACTIVE",\n    "a: b":  "c:  d"\n}\n');
    call.err("ü warned\n");
    return call.argv.includes("fail") ? 3 : 0;
  },
};
const sandbox = await ExecSandbox.open(settings);
after(() => sandbox[Symbol.asyncDispose]());

const run = (command: readonly string[], variant: ExecVariant = { spaces: 2 }, limitMs = 20_000) =>
  runExec(sandbox, command, { node, ports: node.ports, limitMs, variant }, settings);

const printed = '{\n    "state":  "SERVER_ACTIVE",\n    "a: b":  "c:  d"\n}';

test("lncli in a command is answered by the node, wherever the command looks for it", async () => {
  const { output } = await run(["lncli", "--rpcserver=lnd-0:10009", "-n", "mainnet", "state"]);
  assert.equal(output, `${printed}\nü warned`);
  const own = ["--rpcserver=127.0.0.1:30002", `--lnddir=${lndDir}`];
  assert.deepEqual(calls.at(-1)?.argv, [...own, "-n", "mainnet", "state"]);
  const flags = ["--lnddir", "/x/.lnd", "-tlscertpath=/y", "--macaroonpath", "/z/ro.macaroon"];
  await run(["/bin/lncli", ...flags, "--no-macaroons", "getinfo", "--lnddir=a b"]);
  const macaroon = `--macaroonpath=${node.macaroonPath}`;
  assert.deepEqual(calls.at(-1)?.argv, [
    ...own,
    macaroon,
    "--no-macaroons",
    "getinfo",
    "--lnddir=a b",
  ]);
});

test("lncli's exit code, its two streams and its variables are passed on", async () => {
  const failed = await run(["sh", "-c", 'LNCLI_NETWORK="a\nü" lncli fail 2>/dev/null'], {
    spaces: 2,
    shell: "dash",
  });
  assert.deepEqual([failed.exitCode, failed.output], [3, printed]);
  assert.deepEqual(calls.at(-1)?.env, { LNCLI_NETWORK: "a\nü" });
});

test("an lncli build that prints one space differs only in that", async () => {
  const { output } = await run(["lncli", "state"], { spaces: 1 });
  assert.equal(
    output,
    `${printed.replace('state":  ', 'state": ').replace('b":  ', 'b": ')}\nü warned`,
  );
});

test("a hanging lncli call is cancelled when its command ends", async () => {
  const late = await run(["lncli", "hang"], { spaces: 2 }, 1000);
  assert.equal(late.outcome, "timeout");
  const { signal } = calls.at(-1) ?? assert.fail();
  if (!signal.aborted) await new Promise((resolve) => signal.addEventListener("abort", resolve));
});

test("a command finds lnd's folder in its home, a process of lnd, and itself on loopback", async () => {
  const { output } = await run(
    ["sh", "-c", "cd ~/.lnd; pwd -P; pidof lnd; pgrep -x lnd; hostname; echo $HOSTNAME"],
    {
      shell: "dash",
      spaces: 2,
    },
  );
  assert.equal(output, `${lndDir}\n1\n1\nlocalhost\nlocalhost`);
  const down = { ...node, state: "nothing-listening" } as const;
  const options = {
    node: down,
    ports: node.ports,
    limitMs: 20_000,
    variant: { spaces: 2 },
  } as const;
  assert.equal((await runExec(sandbox, ["pidof", "lnd"], options, settings)).exitCode, 1);
});

/** Options for a test that needs this program; CI has them all and skips none. */
function needs(program: string): { readonly skip: string | false } {
  const isThere = findProgram(program, process.env["PATH"] ?? "") !== undefined;
  if (isThere || process.env["LEADERLAB_REQUIRE_PARTS"] === "1") return { skip: false };
  return { skip: `${program} is not installed: apt-get install ${program}` };
}

for (const shell of shells) {
  test(
    `a loop that sleeps is known to wait on in ${shell}, and one that ends does so at once`,
    needs(shell),
    async () => {
      const variant = { shell, spaces: 2 } as const;
      const loop = (script: string) =>
        runExec(
          sandbox,
          ["sh", "-c", script],
          { node, ports: node.ports, limitMs: 60_000, variant, isLoop: true },
          settings,
        );
      const endless = await loop("while true; do echo look; sleep 3600; done");
      assert.deepEqual(
        [endless.outcome, endless.exitCode, endless.output],
        ["timeout", null, "look\nlook\nlook"],
      );
      const short = await loop("sleep 3600; sleep 1h; exit 4");
      assert.deepEqual([short.outcome, short.exitCode], ["failure", 4]);
    },
  );
}

test(
  "text tools come from busybox with its shell, and from the machine with others",
  needs("busybox"),
  async () => {
    const script = ["sh", "-c", "grep -oP 'a\\K.' </dev/null; echo $?"];
    assert.match((await run(script, { shell: "busybox", spaces: 2 })).output, /BusyBox/);
    assert.equal((await run(script, { shell: "dash", spaces: 2 })).output, "1");
  },
);

test("what a command started outside of its group is killed with the sandbox", async () => {
  const other = await ExecSandbox.open(settings);
  const options = { node, ports: node.ports, limitMs: 20_000, variant: { spaces: 2 } } as const;
  const script = "mkfifo f; setsid sh -c 'echo $$ >f; exec sleep 1000' >/dev/null 2>&1 & cat f";
  const { output } = await runExec(other, ["sh", "-c", script], options, settings);
  assert.match(output, /^\d+$/);
  await other[Symbol.asyncDispose]();
  const isGone = () => {
    try {
      process.kill(Number(output), 0);
      return false;
    } catch {
      return true;
    }
  };
  while (existsSync("/proc/self") && !isGone()) await clock.sleep(5);
});

test("without bash, Node takes the place of lncli", async () => {
  const server = await startLncliServer(settings.lncli ?? assert.fail(), random);
  const caller = server.register({ node, ports: node.ports, spaces: 2 });
  const shim = nodeShim(process.execPath, caller).replace("#!/bin/sh\n", "");
  const { output, exitCode } = await run(["sh", "-c", `set -- fail 'ü b'; ${shim}`]);
  assert.deepEqual([output, exitCode], [`${printed}\nü warned`, 3]);
  assert.deepEqual(calls.at(-1)?.argv.slice(2), ["fail", "ü b"]);
  caller.unregister();
  await server.stop();
});

test("the lncli server rejects requests without a token, and oversized ones", async () => {
  const server = await startLncliServer(settings.lncli ?? assert.fail(), random);
  const { port, unregister } = server.register({ node, ports: node.ports, spaces: 2 });
  const before = calls.length;
  for (const request of ["0000\n0\n0\n", "x".repeat(300_000), "a\n1\n-5\nb\n"]) {
    const socket = connect(port, "127.0.0.1");
    socket.on("error", () => {});
    let reply = "";
    socket.on("data", (bytes) => {
      reply += bytes;
    });
    socket.end(request);
    await new Promise((resolve) => socket.once("close", resolve));
    assert.equal(reply, "");
  }
  assert.equal(calls.length, before);
  unregister();
  await server.stop();
});

test("the sleep shim works in a temporary directory with an apostrophe", async (t) => {
  const folder = mkdtempSync(join(lndDir, "it's-"));
  const original = tmpdir();
  process.env["TMPDIR"] = folder;
  t.after(() => {
    process.env["TMPDIR"] = original;
  });
  await using quoted = await ExecSandbox.open({ clock, random });
  const options = { node, ports: node.ports, spaces: 2, isBusybox: false, isLoop: true } as const;
  const { cwd, env, wasStillWaiting } = quoted.enter(options);
  assert.ok(cwd.startsWith(folder));
  // The shim kills its process group, so the shell needs one of its own.
  const shell = spawn("sh", ["-c", "sleep 1; sleep 1; sleep 1"], { cwd, env, detached: true });
  await once(shell, "exit");
  assert.equal(wasStillWaiting(), true);
});
