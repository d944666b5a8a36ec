import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { runCommand } from "../run-command.ts";

async function run(command: string, ...argv: string[]) {
  const terminal = createFakeTerminal();
  const { code } = (await runCommand([command, ...argv], terminal)) as { code: number };
  return { code, out: terminal.stdout, err: terminal.stderr };
}

const election = ["cluster.enable-leader-election=true", "cluster.id=lnd-1"];
const confOf = (options: readonly string[]) => [...election, ...options, ""].join("\n");
const flagsOf = (options: readonly string[]) =>
  JSON.stringify([...election, ...options].map((option) => `--${option}`));

/** A file of each kind that starts a node with these options. */
const files = {
  "lnd.conf": confOf,
  "pod.yaml": (options: readonly string[]) => `apiVersion: v1
kind: Pod
metadata: {name: lnd}
spec:
  containers:
  - {name: lnd, image: "lightninglabs/lnd:v0.21.0-beta", args: ${flagsOf(options)}}
`,
  "compose.yaml": (options: readonly string[]) => `services:
  lnd: {image: "lightninglabs/lnd:v0.21.0-beta", restart: always, command: ${flagsOf(options)}}
`,
};

async function inFolder(use: (folder: string) => Promise<void>) {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-timing-"));
  try {
    await use(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** What `timing` suggests, as options of lnd; undefined when it suggests nothing. */
async function suggestedBy(...argv: string[]): Promise<readonly string[] | undefined> {
  const { out, err } = await run("timing", "--simulate=0", "--json", ...argv);
  assert.equal(err, "");
  const [{ suggestion }] = JSON.parse(out);
  if (suggestion === undefined) return undefined;
  assert.equal(suggestion.isMet, true, argv.join(" "));
  const changes: readonly string[] = suggestion.changes;
  return changes.flatMap((change) => (change.startsWith("--") ? [change.slice(2)] : []));
}

test("check finds nothing wrong with the times that timing suggests", async () => {
  await inFolder(async (folder) => {
    const rulesFor = async (name: string, text: string) => {
      writeFileSync(join(folder, name), text);
      return (await run("check", "--lint-only", join(folder, name))).out.match(/TIME00[12]/g);
    };
    for (const [name, textOf] of Object.entries(files)) {
      assert.notEqual(await rulesFor(name, textOf(["cluster.leader-session-ttl=30"])), null, name);
    }
    for (const wish of [
      ["--max-outage=11s"],
      ["--max-outage=20s"],
      ["--max-outage=40s"],
      ["--max-outage=5m"],
      ["--max-overlap=10s"],
      ["--max-outage=5m", "--max-overlap=20s"],
      ["--ttl=30"],
      ["--ttl=900", "--healthcheck.leader.interval=1h"],
      ["--healthcheck.leader.attempts=0", "--max-outage=1m"],
    ]) {
      const given = wish.flatMap((flag) =>
        flag.startsWith("--max")
          ? []
          : [flag.slice(2).replace(/^ttl/, "cluster.leader-session-ttl")],
      );
      const options = [...given, ...((await suggestedBy(...wish)) ?? [])];
      for (const [name, textOf] of Object.entries(files)) {
        assert.equal(await rulesFor(name, textOf(options)), null, `${name}: ${options.join(" ")}`);
      }
    }
  });
});

test("timing has nothing to suggest for the times that fix writes", async () => {
  await inFolder(async (folder) => {
    const path = join(folder, "lnd.conf");
    for (const options of [
      ["cluster.leader-session-ttl=30"],
      ["cluster.leader-session-ttl=60", "healthcheck.leader.attempts=3"],
      ["healthcheck.leader.interval=2m"],
      ["healthcheck.leader.interval=1h"],
      ["healthcheck.leader.attempts=0"],
    ]) {
      writeFileSync(path, confOf(options));
      assert.match((await run("check", "--lint-only", path)).out, /TIME001/);
      assert.notEqual(await suggestedBy(path), undefined);
      const fixed = await run("fix", "--write", path);
      assert.equal(fixed.code, 0, fixed.err);
      assert.equal(await suggestedBy(path), undefined, options.join(" "));
    }
  });
});
