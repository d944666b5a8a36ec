/** Passes each recommended probe and setting to `check --strict`, `timing` and "Your cluster". */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ruleTable } from "@leaderlab/check-lint";
import { listProfileOptions, profiles, recommendedProbe } from "@leaderlab/lnd-timing";
import { deployment } from "../../apps/page/src/course/deployment.ts";
import { answerProbe, describeConflict } from "../../apps/page/src/your-cluster/answers.ts";
import { exampleForm } from "../../apps/page/src/your-cluster/cluster-link.ts";
import { judgeProbe } from "../../apps/page/src/your-cluster/judge-probe.ts";
import { readForm } from "../../apps/page/src/your-cluster/read-form.ts";
import { listProjectPaths } from "../tidy/source-files.ts";
import { checkStrictly, readProjectFile, run, twoHosts, withFiles } from "./run-on-files.ts";

const [fenced = "", unfenced = ""] = [[], ["--no-fence"]].map((flags) =>
  run("generate", "kubernetes", ...flags),
);
const readAll = (...prefixes: string[]) =>
  prefixes.flatMap((prefix) => listProjectPaths(prefix)).map(readProjectFile);
const guides = [
  ...readAll("docs/guides/"),
  ...["README.md", "docs/split-brain.md"].map(readProjectFile),
];
const lessons = readAll("apps/page/lessons/").filter((text) => text.startsWith("---"));
const advice = Object.values(ruleTable).map((rule) => rule.advice);

const findAll = (texts: readonly string[], pattern: RegExp) => [
  ...new Set(texts.flatMap((text) => [...text.matchAll(pattern)].map(([, found = ""]) => found))),
];

/** Returns a file after `leaderlab fix` has written it. */
const fix = (name: string, text: string) =>
  withFiles({ [name]: text }, (folder) => {
    run("fix", "--write", join(folder, name));
    return readFileSync(join(folder, name), "utf8");
  });

async function assertProbeAgrees(command: string): Promise<void> {
  const manifest = fenced.replace(
    /(readinessProbe:.*?\|\n +).*?\n/s,
    (_, start) => `${start}${command}\n`,
  );
  assert.deepEqual((await checkStrictly({ "lnd.yaml": manifest })).lines, [], command);
  const { lead, rest, fix: remedy } = answerProbe(await judgeProbe(command));
  assert.deepEqual([lead, remedy], ["Yes", undefined], `${command}${rest}`);
}

test("each recommended readiness probe works in lnd's image, and raises no finding", async () => {
  const commands = [
    ...findAll(advice, /(timeout \d+ lncli state \| grep[^.]*)\./g),
    ...findAll(lessons, /solution: \{ readiness: "(.*)" \}/g),
    deployment.probe,
    ...findAll(guides, /(?:^|')((?:timeout|curl) .*state \|.* SERVER_ACTIVE)/gm),
    ...findAll([fenced, unfenced], /(timeout .*SERVER_ACTIVE.*)/g),
  ];
  assert.ok(commands.includes(recommendedProbe.command) && commands.length > 1);
  for (const command of new Set(commands)) await assertProbeAgrees(command);
});

test("fix turns the probe of lnd's guide into one that agrees too", async () => {
  const script =
    "curl -sk https://localhost:8080/v1/state | jq .State | grep -E 'LOCKED|SERVER_ACTIVE'";
  const probe = `readinessProbe:\n  timeoutSeconds: 5\n  exec:\n    command: [sh, -c, "${script}"]\n`;
  const fixed = await fix("probe.yaml", probe);
  await assertProbeAgrees(/"(.*)"\]/.exec(fixed)?.[1] ?? assert.fail(fixed));
});

test("the manual, the course and the rules recommend only the TTLs of the profiles", () => {
  // A guide's code blocks may show a command's output for other targets.
  const prose = [...guides, ...lessons].map((text) => text.replace(/^```.*?^```/gms, ""));
  const ttls = [
    ...findAll([...prose, ...advice, fenced, unfenced], /leader-session-ttl=(\d+)/g),
    ...findAll(prose, /[Uu]se a TTL of (\d+) s/g),
  ];
  const expected = Object.values(profiles).map(({ ttlSeconds }) => ttlSeconds);
  assert.deepEqual(new Set(ttls.map(Number)), new Set(expected));
});

async function assertSettingsAgree(name: string, text: string, ...flags: string[]): Promise<void> {
  const answer = await withFiles({ [name]: text }, (folder) =>
    run("timing", join(folder, name), ...flags),
  );
  assert.match(answer, /keep your settings, which are the tested ones/i);
  if (name !== "lnd.conf") return;
  const { settings, notes } = await readForm({ ...exampleForm, conf: text });
  assert.deepEqual([notes, describeConflict(settings, settings.ttlSeconds).isProblem], [[], false]);
}

test("the generated manifests and the example for two hosts need no change", async () => {
  for (const manifest of [fenced, unfenced]) {
    const { lines } = await checkStrictly({ "lnd.yaml": manifest });
    assert.deepEqual(
      lines.map((line) => line.split(":")[0]),
      manifest === fenced ? [] : ["note ROUTE012"],
    );
    await assertSettingsAgree("lnd.yaml", manifest);
  }
  await assertSettingsAgree("lnd.conf", twoHosts["lnd-1/lnd.conf"] ?? "", "--handover");
});

test("the command at the end of the course generates a sound cluster with the settings that it shows", async () => {
  const [, args = ""] = /leaderlab (.*) > /.exec(deployment.command) ?? [];
  const manifest = run(...args.split(" "));
  for (const line of [...deployment.options, "WATCHDOG_LEASE_FILE"])
    assert.ok(manifest.includes(line), line);
  assert.deepEqual((await checkStrictly({ "lnd.yaml": manifest })).lines, []);
});

test("fix writes the profile, under the right headings, and only the split brain that needs the watchdog remains", async () => {
  const start =
    "[db]\ndb.backend=etcd\n[etcd]\ndb.etcd.host=etcd:2379\n[cluster]\ncluster.enable-leader-election=true\ncluster.id=a\n";
  for (const settings of [
    "cluster.leader-session-ttl=30\n",
    "[healthcheck]\nhealthcheck.leader.timeout=1m\n",
    "[healthcheck]\nhealthcheck.leader.attempts=0\n",
    "[healthcheck]\nhealthcheck.leader.interval=2m\nhealthcheck.leader.timeout=1m\n",
  ]) {
    const conf = await fix("lnd.conf", start + settings);
    for (const option of listProfileOptions(profiles.withoutHandover))
      assert.ok(conf.includes(option), conf);
    const { reports } = await checkStrictly({ "lnd.conf": conf });
    assert.deepEqual(
      reports.flatMap(({ findings }) => findings.map(({ rule }) => rule)),
      ["ROUTE012", "TIME004"],
    );
    await assertSettingsAgree("lnd.conf", conf);
  }
});

test("fix keeps a file's line endings", async () => {
  const conf = await fix(
    "lnd.conf",
    "cluster.enable-leader-election=true\r\ncluster.leader-session-ttl=30\r\n",
  );
  assert.match(conf, /=180\r\n\r\n\[healthcheck\]\r\n.*=45s\r\n$/);
});
