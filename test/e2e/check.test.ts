import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync, readFileSync, watch, writeFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { generators } from "@leaderlab/check-formats";
import { generateDefaults } from "@leaderlab/check-proxies";
import { leaderlab } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const needed = { ...needs(parts.dash, parts.curl, parts.jq), timeout: 120_000 };

/** The probe from lnd's leader election guide. */
const guideScript =
  "set -e; set -o pipefail; curl -s -k -o - https://localhost:8080/v1/state | jq .'State' | " +
  "grep -E 'NON_EXISTING|LOCKED|UNLOCKED|RPC_ACTIVE|SERVER_ACTIVE'";

const guideManifest = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: lnd }
spec:
  serviceName: lnd
  replicas: 2
  selector: { matchLabels: { app: lnd } }
  template:
    metadata: { labels: { app: lnd } }
    spec:
      containers:
        - name: lnd
          image: registry.example/lnd:1
          readinessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - "${guideScript}"
            periodSeconds: 1
`;

async function run(...args: readonly string[]) {
  const child = leaderlab(["check", ...args]);
  const { code } = await child.ended;
  return { code, output: child.output };
}

test(
  "the probe from lnd's guide is reported as broken, as a command and in a manifest, with the reasons",
  needed,
  async () => {
    using folder = temporaryFolder();
    const path = join(folder.path, "lnd.yaml");
    writeFileSync(path, guideManifest);
    const json = join(folder.path, "report.json");
    const [command, file] = await Promise.all([
      run("--contract=leader", "--no-scenarios", "--command", guideScript),
      run("--contract=leader", "--format=json", "--output", json, path),
    ]);
    assert.equal(command.code, 1, command.output);
    assert.match(command.output, /error PROBE001/);
    assert.match(command.output, /warning PROBE003/);
    assert.match(command.output, /effect: not ready in SERVER_ACTIVE and 4 more states/);
    assert.equal(file.code, 1, file.output);
    assert.doesNotMatch(file.output, /on this machine/, "nothing of the file runs here");
    const [report] = JSON.parse(readFileSync(json, "utf8")).reports;
    const rules = new Set(report.findings.map(({ rule }: { rule: string }) => rule));
    assert.ok(rules.has("PROBE001") && rules.has("PROBE003"), [...rules].join());
    assert.ok(report.scenarios.every(({ holds }: { holds: boolean }) => !holds));
  },
);

test("a probe with lncli passes in every state and over time", needed, async () => {
  const probe = "lncli --network=regtest state | jq -r .state | grep -qx SERVER_ACTIVE";
  const { code, output } = await run("--timeout=5s", "--command", probe);
  assert.equal(code, 0, output);
  assert.match(output, /^✓ No known mistake found: 1 probe, 13 states, 7 scenarios\.$/m);
});

test("Ctrl-C kills running probes and leaves no file behind", needed, async () => {
  using folder = temporaryFolder();
  const script = join(folder.path, "wait.sh");
  const mark = join(folder.path, "runs");
  writeFileSync(
    script,
    `#!/bin/sh\ntouch ${mark}\nuntil lncli state | grep -q SERVER_ACTIVE; do sleep 1; done\n`,
  );
  const temporary = join(folder.path, "tmp");
  mkdirSync(temporary);
  const begun = new Promise<void>((resolve) => {
    const watcher = watch(folder.path, () => {
      if (!existsSync(mark)) return;
      watcher.close();
      resolve();
    });
  });
  const child = leaderlab(["check", "--shell=dash", "--run-anything", "--timeout=60s", script], {
    env: { TMPDIR: temporary },
  });
  await begun;
  const { signal } = await child.kill("SIGINT");
  assert.equal(signal, "SIGINT", child.output);
  assert.deepEqual(readdirSync(temporary), []);
});

test("SIGKILL of a check also ends the proxy or the probe that it runs", needed, async () => {
  using folder = temporaryFolder();
  await using server = createServer((socket) => socket.resume().on("error", () => {}));
  await once(server.listen(0, "127.0.0.1"), "listening");
  // This stands in for both, and holds a connection for as long as it runs.
  const program = join(folder.path, "haproxy");
  const { port } = server.address() as AddressInfo;
  writeFileSync(program, `#!${process.execPath}\nrequire("net").connect(${port}, "127.0.0.1");`, {
    mode: 0o755,
  });
  const config = join(folder.path, "haproxy.cfg");
  writeFileSync(config, generators.haproxy(generateDefaults));
  const env = { TMPDIR: folder.path, PATH: `${folder.path}:${process.env["PATH"]}` };
  const probe = [
    "--shell=dash",
    "--run-anything",
    "--timeout=60s",
    `--command=${program}; lncli state`,
  ];
  for (const args of [[config], probe]) {
    await using child = leaderlab(["check", ...args], { env });
    const [socket] = (await once(server, "connection")) as [Socket];
    await Promise.all([once(socket, "close"), child.kill("SIGKILL")]);
  }
});
