import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { getSeeds } from "@leaderlab/clock/testing";
import { Replay } from "../../packages/etcd/raft/src/testing/replay.ts";
import { runToEnd } from "../harness/child-process.ts";
import { buildGo } from "../harness/go-program.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { parseCase } from "./raft/scripted-case.ts";
import { ScriptedCluster } from "./raft/scripted-cluster.ts";

const built = temporaryFolder();
const { program, skip } = buildGo("raft", built.path);
after(() => built[Symbol.dispose]());

const steps = Number(process.env["LEADERLAB_OPERATIONS"] ?? 5000);
const seeds = getSeeds(6);

test(`${seeds.length} random scripts of ${steps} steps give the same output on the real raft`, {
  skip,
}, async () => {
  for (const seed of seeds) {
    const real = spawn(program, [String(seed), String(steps)], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const replay = new Replay();
    try {
      for await (const line of createInterface({ input: real.stdout })) replay.read(line);
      replay.end();
    } catch (error) {
      throw new Error(`LEADERLAB_SEED=${seed}`, { cause: error });
    } finally {
      real.kill();
    }
  }
});

// To record it again: cd test/interop/go && go run ./raft 221 4000 | gzip -9n > ../../../packages/etcd/raft/src/testing/real-raft.txt.gz
test("the recorded run matches the real raft", { skip }, async () => {
  const { output } = await runToEnd([program, "221", "4000"]);
  const url = new URL("../../packages/etcd/raft/src/testing/real-raft.txt.gz", import.meta.url);
  assert.equal(gunzipSync(readFileSync(url)).toString().trimEnd(), output.trimEnd());
});

/** Test files for raft features that etcd does not use, and that we therefore do not implement. */
const leftOut: Readonly<Record<string, string>> = {
  "async_storage_writes.txt": "storage that answers later",
  "async_storage_writes_append_aba_race.txt": "storage that answers later",
  "confchange_disable_validation.txt": "changes that are not checked",
  "confchange_v1_remove_leader_stepdown.txt": "a removed leader that steps down",
  "confchange_v2_add_double_auto.txt": "joint changes",
  "confchange_v2_add_double_implicit.txt": "joint changes",
  "confchange_v2_add_single_explicit.txt": "joint changes",
  "confchange_v2_replace_leader.txt": "joint changes",
  "confchange_v2_replace_leader_stepdown.txt": "joint changes",
  "forget_leader.txt": "followers that forget their leader",
  "forget_leader_prevote_checkquorum.txt": "followers that forget their leader",
  "forget_leader_read_only_lease_based.txt": "followers that forget their leader",
};

test("raft's own test cases produce the expected output", { skip }, async (t) => {
  const cwd = fileURLToPath(new URL("go", import.meta.url));
  const list = ["go", "list", "-m", "-f", "{{.Dir}}", "go.etcd.io/raft/v3"] as const;
  const folder = join((await runToEnd(list, { cwd })).output.trim(), "testdata");
  const files = readdirSync(folder);
  const unknown = Object.keys(leftOut).filter((file) => !files.includes(file));
  assert.deepEqual(unknown, [], "left out, but not among the cases");
  for (const file of files) {
    if (leftOut[file] !== undefined) continue;
    await t.test(file, () => {
      const cluster = new ScriptedCluster();
      for (const command of parseCase(readFileSync(join(folder, file), "utf8"))) {
        const output = cluster.do(command);
        if (output === undefined) continue;
        assert.deepEqual(output, command.output, `line ${command.line}: ${command.name}`);
      }
    });
  }
});
