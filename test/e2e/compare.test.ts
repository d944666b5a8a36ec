import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { isDifferent, parseReport } from "@leaderlab/experiments/comparison";
import { leaderlab, leaderlabBin } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

/** No lease has to expire, so a slow machine changes only the times. */
const scenario = `
scenario: handover
title: The leader is stopped
nodes: 2
ttl: 60s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - stop: lnd-1
  - await: { kind: state, node: lnd-2, state: SERVER_ACTIVE }
  - call: { node: lnd-2, method: GetInfo }
  - await: { kind: callEnded }
expect:
  - state: { lnd-1: down, lnd-2: SERVER_ACTIVE }
`;

const options = { ...needs(parts.etcd), timeout: 600_000 };

test(
  "--real --compare puts a real run next to its prediction, and saves both",
  options,
  async () => {
    using folder = temporaryFolder();
    const [file, path] = [join(folder.path, "handover.yaml"), join(folder.path, "report.json")];
    writeFileSync(file, scenario);
    const lnd = `"${process.execPath}" "${leaderlabBin}" lnd --sim.kdf-time=1s`;
    const programs = [`--lnd=${lnd}`, `--etcd=${parts.etcd.program}`];
    const args = ["scenario", "run", file, "--real", "--compare", "--json", ...programs];

    await using refused = leaderlab([...args, `--report=${file}`]);
    assert.equal((await refused.ended).code, 2);
    assert.match(refused.output, /handover\.yaml already exists, and is not a report of handover/);

    await using command = leaderlab([...args, `--report=${path}`]);
    const { code } = await command.ended;
    const result = JSON.parse(await command.line(/^\{"version":1,/));
    const report = parseReport(readFileSync(path, "utf8"), path);
    const facts = new Map(report.facts.map((fact) => [fact.name, fact]));
    const expected = {
      "final leader": "lnd-2",
      "most leaders": "1",
      "exit codes": "lnd-1: 0",
      "lnd-2's GetInfo": "OK",
    };
    for (const [name, value] of Object.entries(expected))
      assert.deepEqual([facts.get(name)?.predicted, facts.get(name)?.real], [[value], value], name);
    assert.equal(facts.get("downtime")?.verdict, "unmeasured");
    assert.ok(Number(facts.get("lnd-2's takeover")?.real) > 0);
    assert.ok(report.log.some(({ node }) => node === "lnd-2"));

    // How long things took depends on this machine, so only the verdict's reasoning is checked.
    const differences = [...report.facts, ...report.moments].filter(isDifferent);
    assert.ok(
      differences.every(({ real }) => typeof real === "number"),
      command.output,
    );
    const conclusion = differences.length > 0 ? ["fail", 1] : ["pass", 0];
    assert.deepEqual(
      [result.verdict, code],
      result.cpu.isStarved ? ["inconclusive", 2] : conclusion,
    );
    assert.deepEqual([result.facts, result.report], [report.facts, path]);
  },
);
