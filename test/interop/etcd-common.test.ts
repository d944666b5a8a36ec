import assert from "node:assert/strict";
import { after, test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { realEtcd, targetName } from "../harness/etcd-target.ts";
import { etcdctlVersion } from "../harness/etcdctl.ts";
import { buildEtcdSuite, etcdSuiteFolder } from "../harness/go-program.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { MemberHost } from "./etcd-common/member-host.ts";
import { installPrograms } from "./etcd-common/programs.ts";
import { type Round, rounds, skipPattern, withClientTls } from "./etcd-common/rounds.ts";

const built = temporaryFolder();
after(() => built[Symbol.dispose]());
const { program, skip: withoutGo } = buildEtcdSuite(built.path);
const needed = needs(parts.etcdctl, parts.etcdutl);
const skip =
  withoutGo ||
  needed.skip ||
  (etcdctlVersion() === "3.4" && "the suite reads what etcdctl 3.6 prints");

/** Runs only these tests of the suite, including their client TLS variants. */
const named = process.env["LEADERLAB_GO_TESTS"];
/** The timeout for one test, including all its cluster configurations. */
const timeout = 240_000;

/** Strips the clusters' log lines from a test's output. */
const withoutLog = (output: string): string =>
  output
    .split("\n")
    .filter((line) => !line.includes(" logger.go:"))
    .join("\n");

const onReal: Round = { lone: "alone", tests: ".", leftOut: {}, kindsLeftOut: {} };

for (const round of realEtcd === undefined ? rounds : [onReal]) {
  const { lone, tests } = round;
  const name = `etcd's own tests of clusters, on ${targetName}, with one member ${lone}`;
  test(name, { skip }, async (t) => {
    using programs = temporaryFolder();
    await using host = await MemberHost.listen(installPrograms(programs.path, lone));
    const cwd = etcdSuiteFolder();
    const run = (flags: readonly string[], signal: AbortSignal) =>
      runToEnd([program, `-bin-dir=${programs.path}`, ...flags], { cwd, signal });
    const { output: list } = await run([`-test.list=${tests}`], t.signal);
    const chosen = new RegExp(named ?? "");
    for (const one of list.split("\n").filter((line) => /^Test/.test(line) && chosen.test(line))) {
      const skipped = skipPattern(round, named !== undefined || withClientTls.has(one));
      await t.test(one, { timeout }, async (its) => {
        const flags = ["-test.v", `-test.run=^${one}$`, `-test.skip=${skipped}`];
        const { code, output } = await run(flags, its.signal);
        await host.closeClusters();
        assert.equal(code, 0, withoutLog(output));
        if (!output.includes(`--- PASS: ${one} `)) its.skip("left out, or skipped by the suite");
      });
    }
  });
}
