import assert from "node:assert/strict";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { findProgram } from "@leaderlab/files/system";
import { runToEnd } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { Project, type RunNode, testUserJourney } from "./user-journey.ts";

const machine = temporaryFolder();
after(() => machine[Symbol.dispose]());

/** A Mac's TMPDIR lies behind a symbolic link. This one is also as long as those of Bazel and Nix. */
const tempDir = join(machine.path, "t".repeat(100));
mkdirSync(`${tempDir}-private`);
symlinkSync(`${tempDir}-private`, tempDir);

const PATH = process.env["PATH"] ?? "";
/** Apple's bash is 3.2, whose `read` has no -N. */
const bashStartup = join(machine.path, "startup");
writeFileSync(bashStartup, 'read() { case "$*" in *-N*) return 2;; esac; builtin read "$@"; }\n');
writeFileSync(
  join(machine.path, "bash"),
  `#!/bin/sh\nBASH_ENV='${bashStartup}' exec '${findProgram("bash", PATH)}' "$@"\n`,
  { mode: 0o755 },
);

const imitation = fileURLToPath(new URL("imitate-macos.cjs", import.meta.url));
const env = {
  NODE_OPTIONS: `--require ${JSON.stringify(imitation)}`,
  PATH: [machine.path, PATH].join(delimiter),
  TMPDIR: tempDir,
};
const runNode: RunNode = (args, cwd) => runToEnd([process.execPath, ...args], { cwd, env });

testUserJourney(runNode, needs(parts.lndClients));

test("a sound probe passes in a real shell", needs(parts.dash, parts.bash), async (t) => {
  const probe = "lncli state | grep -q SERVER_ACTIVE";
  // On a busy machine, the probe can take longer than the default of 1 s.
  const flags = ["--shell", "dash", "--timeout", "30s"];
  await new Project(t, runNode).succeed("check", "--command", probe, ...flags);
});

test("HAProxy runs in front of nodes that all have 127.0.0.1", needs(parts.haproxy), async (t) => {
  const project = new Project(t, runNode);
  const text = await project.succeed("generate", "haproxy");
  const script = `
    import { proxyContract } from "leaderlab/contract";
    const [steady] = proxyContract({ scenarios: ["steady"] }).cases;
    const config = { file: "haproxy.cfg", text: process.argv[1] };
    await steady.run({ config }, { diagnostic: console.log });`;
  const { code, output } = await runNode(
    ["--input-type=module", "-e", script, "--", `${text}\n`],
    project.folder,
  );
  assert.equal(code, 0, output);
  assert.doesNotMatch(output, /not met:/);
});
