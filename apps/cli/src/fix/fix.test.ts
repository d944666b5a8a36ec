import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { posixOnly } from "@leaderlab/files/testing";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { runCommand } from "../run-command.ts";

async function run(command: string, ...argv: string[]) {
  const terminal = createFakeTerminal();
  const { code } = (await runCommand([command, ...argv], terminal)) as { code: number };
  return { code, out: terminal.stdout, err: terminal.stderr };
}

const manifest = `apiVersion: v1
kind: Pod   # keep me
metadata: {name: lnd}
spec:
  containers:
  - name: lnd
    image: lightninglabs/lnd:v0.21.0-beta
    readinessProbe:
      exec:
        command: ["/bin/sh", "-c", "set -o pipefail; curl -sk https://localhost:8080/v1/state | jq .State | grep SERVER_ACTIVE"]
      periodSeconds:   1
`;

async function inFolder(use: (path: string, folder: string) => Promise<void>) {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-fix-"));
  try {
    writeFileSync(join(folder, "lnd.yaml"), manifest);
    await use(join(folder, "lnd.yaml"), folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test("fix says what to do with a folder", async () => {
  await inFolder(async (_path, folder) => {
    const { code, out, err } = await run("fix", folder);
    assert.deepEqual([code, out], [2, ""]);
    assert.match(err, /is a folder.*Run leaderlab check .* pass those files to leaderlab fix/);
  });
});

test(
  "fix says that it does not edit a chart, whichever part of it is passed",
  posixOnly,
  async () => {
    await inFolder(async (_path, folder) => {
      mkdirSync(join(folder, "templates"));
      writeFileSync(join(folder, "Chart.yaml"), "apiVersion: v2\nname: lnd\nversion: 1.0.0\n");
      writeFileSync(join(folder, "values.yaml"), "image: lightninglabs/lnd\n");
      writeFileSync(join(folder, "templates/lnd.yaml"), `${manifest}{{- include "rest" . }}\n`);
      for (const part of ["", "Chart.yaml", "values.yaml", "templates", "templates/lnd.yaml"]) {
        const { code, out, err } = await run("fix", join(folder, part));
        assert.deepEqual([code, out], [2, ""]);
        assert.ok(
          err.includes(`does not edit templates. Run npx --no leaderlab check ${folder},`),
          err,
        );
      }
    });
  },
);

test("fix reports a line once, however many backends share it", async () => {
  await inFolder(async (_path, folder) => {
    const path = join(folder, "haproxy.cfg");
    const { out } = await run(
      "generate",
      "haproxy",
      "--node",
      "a=10.0.0.1",
      "--node",
      "b=10.0.0.2",
    );
    writeFileSync(path, out.replace(/^ *http-check expect.*\n/m, ""));
    assert.equal((await run("fix", path)).err.match(/^fixed /gm)?.length, 1);
  });
});

test("fix says that a patch for a rendered chart has to be carried over", async () => {
  await inFolder(async (path) => {
    writeFileSync(path, `---\n# Source: lnd/templates/pod.yaml\n${manifest}`);
    assert.match((await run("fix", path)).err, /output of helm.*same change in the chart/);
  });
});

test("fix prints a patch that git and patch apply, and --write writes the same", {
  skip: posixOnly.skip || (spawnSync("git", ["--version"]).status !== 0 && "git is not installed"),
}, async () => {
  await inFolder(async (path, folder) => {
    const { code, out, err } = await run("fix", path);
    assert.equal(code, 0, err);
    assert.equal(readFileSync(path, "utf8"), manifest);
    assert.match(err, /fixed {4}\S+:10:\d+ {2}PROBE001 /);
    assert.match(err, /not changed.*--write/);
    const patch = out.replaceAll(path, "lnd.yaml");
    execFileSync("git", ["apply", "-p0", "--check", "-"], { cwd: folder, input: patch });
    execFileSync("git", ["-c", "core.autocrlf=false", "apply", "-p0", "-"], {
      cwd: folder,
      input: patch,
    });
    const patched = readFileSync(path, "utf8");
    assert.match(
      patched,
      /"timeout 1 lncli state \| grep -q SERVER_ACTIVE"\]\n {6}periodSeconds: {3}1\n$/,
    );

    writeFileSync(path, manifest);
    assert.equal((await run("fix", path, "--write")).code, 0);
    assert.equal(readFileSync(path, "utf8"), patched);
    assert.deepEqual(await run("fix", path), {
      code: 0,
      out: "",
      err: `${path}: nothing to fix (linted: 1, states run: 13)\n`,
    });
  });
});

test("fix reports what it leaves and why, and exits with 1", async () => {
  await inFolder(async (_, folder) => {
    const path = join(folder, "wait.sh");
    writeFileSync(path, 'echo "is it up?"\nnc -z localhost 10009\n');
    const left = await run("fix", path);
    assert.equal(left.code, 1);
    assert.match(left.err, /left .*PROBE013 .*\n +it also prints something/);
  });
});

test("fix exits with 2 for a file that it cannot read", async () => {
  await inFolder(async (path, folder) => {
    for (const argv of [
      [],
      ["--contract", "x", path],
      ["-", "--write"],
      [join(folder, "none.yaml")],
    ]) {
      assert.equal((await run("fix", ...argv)).code, 2);
    }
    writeFileSync(
      path,
      "apiVersion: v1\nkind: Pod\nspec: {containers: [{livenessProbe: {periodSeconds: x}}]}\n",
    );
    const { code, err } = await run("fix", path);
    assert.equal(code, 2);
    assert.match(err, /lnd\.yaml:3:\d+: .*periodSeconds must be a whole number, not "x"/);
  });
});

test("explain lists all rules, describes one in full, and suggests similar ids", async () => {
  const list = await run("explain");
  assert.match(list.out, /^PROBE001 {3}error {4}the state's JSON key/m);
  assert.match(list.out, /^TIME002 /m);
  const one = await run("explain", "probe005");
  assert.equal(one.code, 0);
  assert.match(one.out, /^PROBE005 \(note\): .*\n\nWhy\n {4}UNLOCKED ends with LOCKED/);
  assert.match(one.out, /\nWrong\n {4}.*\n\nRight\n {4}until lncli state \| grep -qw LOCKED/);
  const none = await run("explain", "time9");
  assert.equal(none.code, 2);
  assert.match(none.err, /did you mean TIME001, TIME002, TIME003, TIME004\?/);
  assert.equal((await run("explain", "?")).code, 2);
});

test("fix exits with the worst code of its files, and does not touch one in UTF-16", async () => {
  await inFolder(async (path, folder) => {
    const wide = join(folder, "wide.yaml");
    writeFileSync(wide, Buffer.from(`\ufeff${manifest}`, "utf16le"));
    const { code, err } = await run("fix", wide, path);
    assert.equal(code, 2);
    assert.match(err, /^leaderlab fix: \S+wide\.yaml is UTF-16: save it as UTF-8 first\nfixed /);
  });
});

test("explain lists the ids when none is similar, and ends its list with exit code 0", async () => {
  const { err } = await run("explain", "?");
  assert.match(err, /^leaderlab explain: unknown rule "\?"; available rules:\n.*PROBE001 /);
  assert.match((await run("explain", "time9")).err, /^[^\n]*\?\n$/);
  assert.equal((await run("explain")).code, 0);
});

test("fix exits with 2 unless it could judge something, and everything that is about lnd", async () => {
  await inFolder(async (path, folder) => {
    const write = (name: string, text: string) => {
      writeFileSync(join(folder, name), text);
      return join(folder, name);
    };
    await run("fix", path, "--write");
    const unparsable = write("a.sh", 'lncli state | grep -q "SERVER_ACTIVE\n');
    const unrelated = write("b.sh", "echo hello\n");
    const codeFor = async (...paths: string[]) => (await run("fix", ...paths)).code;
    assert.match((await run("fix", unparsable)).err, /^not judged .*a\.sh:\d.*not understood/);
    assert.equal(await codeFor(path, unparsable), 2);
    assert.equal(await codeFor(path, write("c.yaml", "# nothing\n")), 2);
    assert.equal(await codeFor(unrelated), 2);
    assert.equal(await codeFor(path, unrelated), 0);
  });
});

test("fix names the included file that a finding is in", async () => {
  await inFolder(async (_, folder) => {
    writeFileSync(join(folder, "Caddyfile"), ":80 {\nimport nodes\n}\n");
    writeFileSync(join(folder, "nodes"), "reverse_proxy lnd-1:8080 lnd-2:8080\n");
    const { out, err } = await run("fix", join(folder, "Caddyfile"));
    assert.equal(out, "");
    assert.match(err, /left .*nodes:1:1 /);
  });
});
