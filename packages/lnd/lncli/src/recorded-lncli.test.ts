import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { runAt } from "./testing/fake-terminal.ts";
import { startSimulatedNode, temporaryFolder } from "./testing/simulated-node.ts";

interface Recorded {
  readonly argv: readonly string[];
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * The output of the real lncli 0.22 for these command lines, against a node with no funds and at
 * most one invoice. Go's protojson puts one or two spaces after a colon, depending on the build.
 */
const recorded: readonly Recorded[] = readFileSync(
  new URL("./recorded-lncli.jsonl", import.meta.url),
  "utf8",
)
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));

const clock = createRealClock();

test("every command prints what the real lncli prints, for valid and invalid arguments", async () => {
  using folder = temporaryFolder();
  await using node = await startSimulatedNode(folder.path, clock, [
    "--noseedbackup",
    "--sim.version=0.22",
  ]);
  await node.reaches("SERVER_ACTIVE");
  const lncli = (argv: readonly string[]) => runAt([...node.lncliFlags, ...argv], { clock });
  assert.equal((await lncli(["addinvoice", "12"])).stderr, "");
  for (const { argv, code, stdout, stderr } of recorded) {
    const said = await lncli(argv);
    assert.deepEqual([said.stdout, said.stderr], [stdout, stderr], argv.join(" "));
    assert.deepEqual(said.ending, { code }, argv.join(" "));
  }
});

test("arguments are checked before the macaroon where lncli does so, and otherwise after it", async () => {
  const lncli = async (...argv: readonly string[]) =>
    (await runAt(["--lnddir=/nosuch", ...argv], { clock })).stderr;
  for (const argv of [
    ["bakemacaroon", "x"],
    ["newaddress", "x"],
    ["printmacaroon", "zz"],
  ]) {
    assert.doesNotMatch(await lncli(...argv), /global options/, argv.join(" "));
  }
  for (const argv of [["addinvoice", "x"], ["payinvoice"], ["sendpayment", "zz"]]) {
    assert.match(await lncli(...argv), /could not load global options/, argv.join(" "));
  }
});
