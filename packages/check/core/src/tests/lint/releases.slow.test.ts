import assert from "node:assert/strict";
import { test } from "node:test";
import { type CheckOptions, proposeFixes } from "@leaderlab/check-lint";
import { applyTextEdits, soundCompose } from "@leaderlab/check-lint/testing";
import { assertRows } from "@leaderlab/check-model/testing";
import { checkFolder } from "../../testing/check-folder.ts";

const toImage = (tag: string) => `lightninglabs/lnd:${tag}`;
const newOption = "routing.no-reputation";
/** The cluster has no proxy. */
const ignore = ["ROUTE001"] as const;

/** Returns a sound cluster with another image, in which the first node has the edits. */
const compose = (tag: string, ...edits: readonly (readonly [string, string])[]) => ({
  "compose.yaml": applyTextEdits(
    soundCompose.replaceAll(toImage("v0.20.0-beta"), toImage(tag)),
    edits,
  ),
});
const withFlag = (name: string) => ["--bitcoin.signet", `--bitcoin.signet --${name}`] as const;
const onFailure = ["restart: always", "restart: on-failure"] as const;
const withCurl = [
  "restart: always",
  'restart: always\n    healthcheck: {test: "curl -skm 4 https://localhost:8080/v1/state | grep -q SERVER_ACTIVE"}',
] as const;

/** Returns the outcome and the rules that are broken, such as `broken error START006`. */
async function judge(files: Record<string, string>, options: CheckOptions = {}): Promise<string> {
  const { outcome, mistakes } = await checkFolder(files, { ...options, ignore });
  return [outcome, ...mistakes.map((text) => text.replace(/ \S+$/, ""))].join(" ");
}

for (const [edit, rule, good, bad] of [
  [withFlag(newOption), "START006", "0.22.0", "0.21.8"],
  [onFailure, "START005", "0.22.0", "0.21.8"],
  [withCurl, "PROBE004", "0.20.8", "0.22.0"],
] as const) {
  test(`${rule} is judged by the image's release, or else by the user's`, async () => {
    const broken = `broken error ${rule}`;
    await assertRows(
      ([tag, lndVersion]: readonly [string, string?]) =>
        judge(compose(tag, edit), lndVersion ? { lndVersion } : {}),
      [
        [[`v${good}-beta`], "holds"],
        [[`v${bad}-beta`], broken],
        [["daily"], `could-not-run warning ${rule}`],
        [["daily", good], "holds"],
        [["daily", bad], broken],
        [[`v${bad}-beta`, good], broken],
        [["v0.22.1-beta"], "could-not-run"],
        [["v0.22.1-beta", good], "holds"],
      ],
    );
  });
}

test("a release that leaderlab does not know is not judged, and one line says so", async () => {
  for (const version of ["0.21.9", "0.22.1", "0.23.0", "0.22.0-beta.rc3", "0.22.99"]) {
    const tag = version.includes("rc") ? `v${version}` : `v${version}-beta`;
    const files = compose(tag, withFlag("db.etcd.certfile=/a"), onFailure);
    const { outcome, mistakes, reports } = await checkFolder(files, { ignore });
    const problems = reports.flatMap((report) => report.problems);
    assert.deepEqual([outcome, mistakes, problems.length], ["could-not-run", [], 1], version);
    assert.match(problems.join(), /does not know lnd 0\.2.*upgrade leaderlab.*--lnd-version/);
  }
});

test("a mistake that no release forgives fails on an unknown release too", async () => {
  const files = compose("v0.23.0-beta", ["restart: always", 'restart: "no"']);
  assert.equal(await judge(files), "broken error START005");
});

test("a unit that mishandles only the new exit code is no error without a release", async () => {
  const flags = "--db.backend=etcd --db.etcd.host=etcd:2379 --cluster.enable-leader-election";
  const unit = `[Service]\nExecStart=/usr/bin/lnd ${flags}\nRestart=always\nRestartPreventExitStatus=15\n`;
  const findSeverity = async (options: CheckOptions) => {
    const { reports } = await checkFolder({ "lnd.service": unit }, options);
    return reports[0]?.findings.find(({ rule }) => rule === "START005")?.severity;
  };
  await assertRows(findSeverity, [
    [{}, "warning"],
    [{ lndVersion: "0.22" }, "error"],
    [{ lndVersion: "0.21" }, undefined],
  ]);
});

const conf = `[Application Options]\nbitcoin.signet=true\nbitcoin.node=neutrino\n[watchonlynode]\n`;

test("an lnd.conf is judged by the release of the node that loads it", async () => {
  const inCompose = (tag: string) => ({
    "lnd.conf": conf,
    "compose.yaml": `services:\n  lnd:\n    image: ${toImage(tag)}\n    volumes: [./lnd.conf:/root/.lnd/lnd.conf]\n`,
  });
  const inUnit = (tag: string) => ({
    "lnd.conf": conf,
    "lnd.service": `[Service]\nExecStart=/usr/bin/docker run -v /etc/lnd:/root/.lnd ${toImage(tag)}\nRestart=always\n`,
  });
  for (const deploy of [inCompose, inUnit]) {
    const listMistakes = async (tag: string) =>
      [...new Set((await checkFolder(deploy(tag))).mistakes)].join();
    await assertRows(listMistakes, [
      ["v0.22.0-beta", ""],
      ["v0.21.8-beta", "error START006 lnd.conf"],
      ["v0.23.0-beta", ""],
    ]);
  }
  assert.equal(await judge({ "lnd.conf": conf }), "could-not-run warning START006");
  assert.equal(await judge({ "lnd.conf": conf }, { lndVersion: "0.22" }), "holds");
});

async function describeOption(tag: string, name: string): Promise<string> {
  const { reports } = await checkFolder(compose(tag, withFlag(name)));
  const finding = reports[0]?.findings.find(({ rule }) => rule === "START006");
  return `${finding?.severity} ${finding?.message}`;
}

test("an older release is told when an option was added, and is offered only its own", async () => {
  assert.equal(
    await describeOption("v0.21.8-beta", "db.use-native-sql-wallet"),
    "error lnd 0.21.8 refuses to start: db.use-native-sql-wallet was added in lnd 0.22",
  );
  assert.match(await describeOption("v0.22.0-beta", "routing.no-reputatio"), /did you mean/);
  assert.doesNotMatch(await describeOption("v0.21.8-beta", "routing.no-reputatio"), /did you mean/);
});

test("a misspelling is never corrected to an option that cannot be undone", async () => {
  for (const tag of ["v0.22.0-beta", "daily"]) {
    for (const name of ["use-native-sql", "db.use-nativesql", "db.use-native-sql-walet"])
      assert.match(await describeOption(tag, name), new RegExp(` has no ${name}(?:$|\\. )`));
  }
});

test("data in etcd gets one note, and passes even a strict check", async () => {
  const { outcome, reports } = await checkFolder(compose("v0.22.0-beta"), {
    ignore,
    isStrict: true,
  });
  const notes = reports
    .flatMap(({ findings }) => findings)
    .filter(({ rule }) => rule === "ROUTE012");
  assert.deepEqual([outcome, ...notes.map(({ severity }) => severity)], ["holds", "note"]);
});

test("fix takes the user's release, and does not judge an unknown one", async () => {
  const fix = async (tag: string, lndVersion?: string) => {
    const source = { file: "compose.yaml", text: compose(tag, onFailure)["compose.yaml"] };
    const { unmended, unjudged } = await proposeFixes(source, { contract: "serving", lndVersion });
    return [unmended.map(({ finding }) => finding.severity).join(), unjudged?.length];
  };
  assert.deepEqual(await fix("daily", "0.21"), ["error", 0]);
  assert.deepEqual(await fix("daily", "0.22"), ["", 0]);
  assert.deepEqual(await fix("v0.23.0-beta"), ["", 1]);
});

test("a version that is no known release is refused", async () => {
  await assert.rejects(checkFolder(compose("daily"), { lndVersion: "0.23" }), {
    message: /lndVersion must be a release from 0\.17\.0 to /,
  });
});
