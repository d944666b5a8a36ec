import assert from "node:assert/strict";
import { test } from "node:test";
import { TestProcess } from "../harness/child-process.ts";
import { etcdVersion } from "../harness/default-etcd.ts";
import { readRecordedCommandLines, runCommandLine } from "../harness/etcd-command-line.ts";
import { realEtcd } from "../harness/etcd-target.ts";
import { freePort } from "../harness/free-port.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts, unavailable } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const recorded = readRecordedCommandLines();

function needs36() {
  const installed = needs(parts.etcd);
  if (installed.skip !== false || etcdVersion(parts.etcd.program) === "3.6") return installed;
  if (realEtcd !== undefined) return { skip: `the recording is of 3.6, ${realEtcd} is another` };
  return unavailable("this etcd is no 3.6, of which the recording is: LEADERLAB_ETCD36=PROGRAM");
}

test("the real etcd 3.6 handles each command line as recorded", needs36(), async () => {
  for (const [line, outcome] of recorded) {
    assert.deepEqual(await runCommandLine(line, parts.etcd.program), outcome, JSON.stringify(line));
  }
});

/** One command line of each kind. etcd-server's own tests compare the rest in-process. */
const kinds = [
  /"--nosuch"\]/,
  /"foo"\]/,
  /"--log-level=x"/,
  /"ETCD_NAME":"env"/,
  /listen-client-urls: bad/,
  /log-format=console.*stdout/,
  /"--version"\]/,
  /"--help"\]/,
  /unixs:\/\/FOLDER\/x.sock/,
  /cert-file=FOLDER\/none","--key-file/,
];

test("our etcd process uses the same output streams and exit codes", async () => {
  for (const kind of kinds) {
    const row = recorded.find(([line]) => kind.test(JSON.stringify(line)));
    assert.ok(row, String(kind));
    const [line, outcome] = row;
    const ours = await runCommandLine(line, process.execPath, [leaderlabBin, "etcd"]);
    assert.deepEqual(ours, outcome, JSON.stringify(line));
  }
});

/** Log fields that are specific to Go, to the build or to the time. */
const ofItself = ["ts", "git-sha", "go-version", "max-cpu-set", "max-cpu-available"];

test(
  "both log the same settings at the start, in the same order",
  needs36(),
  async ({ signal }) => {
    const [client, peer] = [await freePort(), await freePort()].map(
      (port) => `http://127.0.0.1:${port}`,
    );
    const urls = [
      `--listen-client-urls=${client}`,
      `--advertise-client-urls=${client}`,
      `--listen-peer-urls=${peer}`,
      `--initial-advertise-peer-urls=${peer}`,
      `--initial-cluster=default=${peer}`,
    ];
    const cases = [
      [],
      ["--auto-compaction-mode=revision", "--auto-compaction-retention=1000", "--pre-vote=false"],
      ["--auto-compaction-retention=90m", "--feature-gates=InitialCorruptCheck=true"],
      ["--experimental-snapshot-catchup-entries=9", "--quota-backend-bytes=-1", "--wal-dir=wal"],
    ];
    for (const flags of cases) {
      const lines: string[] = [];
      for (const program of [[parts.etcd.program], [process.execPath, leaderlabBin, "etcd"]]) {
        using folder = temporaryFolder();
        const [first = "", ...args] = [...program, ...urls, ...flags];
        await using started = new TestProcess([first, ...args], { cwd: folder.path, signal });
        const fields = Object.entries(JSON.parse(await started.line(/"starting an etcd server"/)));
        lines.push(JSON.stringify(fields.filter(([name]) => !ofItself.includes(name))));
      }
      assert.equal(lines[1], lines[0], flags.join(" "));
    }
  },
);
