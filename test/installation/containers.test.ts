import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parse } from "yaml";
import { runToEnd, type TestProcess } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import { leaderlab, leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

const read = (path: string) => parse(readFileSync(join(root, path), "utf8"), { merge: true });

test("hadolint finds nothing in the Dockerfile", needs(parts.hadolint), async () => {
  const { code, output } = await runToEnd([parts.hadolint.program, join(root, "Dockerfile")]);
  assert.equal(code, 0, output);
});

test("the probes of the examples keep the contract, in every state", async () => {
  const files = ["compose.yaml", "examples/kubernetes.yaml"].map((path) => join(root, path));
  await using check = leaderlab(["check", "--no-scenarios", ...files]);
  assert.equal((await check.ended).code, 0, check.output);
  assert.match(check.output, /3 probes, 39 states/);
  // compose.yaml generates its certificate in a service of its own, which check does not run.
  assert.deepEqual(check.output.match(/→ [?✗] .*/g), ["→ ? one certificate"], check.output);
  assert.match(check.output, /→ one certificate/);
  // These demos keep their data in etcd, which ROUTE012 notes.
  assert.deepEqual(check.output.match(/ROUTE\d+/g), ["ROUTE012"]);
  await using image = leaderlab(["check", "--lint-only", join(root, "Dockerfile")]);
  assert.equal((await image.ended).code, 0, image.output);
  assert.match(image.output, /1 probe/);
});

test("the commands in compose.yaml start a cluster whose proxy follows a failover", async (context) => {
  using folder = temporaryFolder();
  const { services } = read("compose.yaml") as {
    readonly services: Readonly<Record<string, { readonly command: string }>>;
  };
  const ports = new Map<string, number>();
  /** Map each container address to a local port. */
  const argvOf = async (service: string) => {
    const { command = "" } = services[service] ?? {};
    const argv = command.trim().split(/\s+/);
    const places = /\b(0\.0\.0\.0|etcd|lnd-\d):(\d+)\b/g;
    for (const [, host = "", port = ""] of command.matchAll(places)) {
      const place = `${host === "0.0.0.0" ? service : host}:${port}`;
      if (!ports.has(place)) ports.set(place, await freePort());
    }
    return argv.map((word) =>
      word.replace(places, (_, host, port) => {
        return `127.0.0.1:${ports.get(`${host === "0.0.0.0" ? service : host}:${port}`)}`;
      }),
    );
  };
  const processes: TestProcess[] = [];
  context.after(() => Promise.all(processes.map((one) => one.kill("SIGKILL"))));
  const start = async (service: string, ...more: readonly string[]) => {
    const started = leaderlab([...(await argvOf(service)), ...more]);
    processes.push(started);
    return started;
  };
  const etcd = await start("etcd");
  await etcd.line(/serving client traffic/);
  const proxy = await start("proxy", "--json");
  const nodes = new Map<string, TestProcess>();
  for (const name of ["lnd-1", "lnd-2", "lnd-3"]) {
    const own = [`--lnddir=${join(folder.path, name)}`, `--cluster.id=${name}`];
    nodes.set(name, await start(name, ...own));
  }
  const leader = async () => JSON.parse(await proxy.nextLine(/"kind":"turn".*"to":"lnd-/)).to;
  const first = await leader();
  await nodes.get(first)?.kill("SIGTERM");
  const second = await leader();
  assert.notEqual(second, first);
});

test("the action reports what check finds, and never runs the text of its inputs", async () => {
  using folder = temporaryFolder();
  const { runs } = read("action.yml") as {
    readonly runs: { readonly steps: readonly { readonly name?: string; readonly run?: string }[] };
  };
  const { run = "" } = runs.steps.find(({ name }) => name === "Check") ?? {};
  assert.doesNotMatch(run, /\$\{\{/);
  const probe = (name: string, text: string) => writeFileSync(join(folder.path, name), text);
  probe("good.sh", '#!/bin/sh\nlncli state | grep -qE \'"state": *"SERVER_ACTIVE"\'\n');
  probe("bad.sh", "#!/bin/sh\ncurl -skf https://localhost:8080/v1/state\n");
  const check = (FILES: string) =>
    runToEnd(["bash", "-e", "-c", run], {
      cwd: folder.path,
      env: { LEADERLAB: leaderlabBin, FILES, FLAGS: "--lint-only" },
    });
  const good = await check("good.sh; touch ran");
  assert.equal(good.code, 2, good.output);
  assert.equal((await check("good.sh")).code, 0);
  const both = await check("*.sh");
  assert.equal(both.code, 1, both.output);
  assert.match(both.output, /^::error file=bad\.sh,line=2/m);
});

test("compose.yaml pins the images that it pulls, and promises the takeover that timing calculates", async () => {
  const { services } = read("compose.yaml") as {
    readonly services: Readonly<Record<string, { readonly image: string }>>;
  };
  for (const { image } of Object.values(services)) assert.match(image, /^leaderlab:local$|:\d/);
  const file = join(root, "compose.yaml");
  await using timing = leaderlab(["timing", file, "--simulate=0", "--json"]);
  await timing.ended;
  const [{ timings }] = JSON.parse(timing.output);
  const { maxMs } = timings.find(({ name }: { name: string }) => name === "outageAfterCrash");
  assert.ok(
    readFileSync(file, "utf8").includes(`takes over within ${maxMs / 1000} s`),
    timing.output,
  );
});
