import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parseLndConfig } from "./config.ts";
import { createFakeEnvironment } from "./fake-environment.ts";

const recorded = readFileSync(new URL("./recorded-refusals.tsv", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
  .map((line) => line.split("\t"));

/** The real lnd's errors for one kind of input. */
function findRecorded(kind: string): readonly { input: unknown; text: string }[] {
  const rows = recorded
    .filter((row) => row[0] === kind)
    .map(([, input = "", text = ""]) => ({ input: JSON.parse(input) as unknown, text }));
  assert.ok(rows.length > 20, `there are recorded refusals of kind ${kind}`);
  return rows;
}

const regtest = ["--bitcoin.regtest", "--bitcoin.node=nochainbackend"];
const home = {
  homeDir: "/home/ann",
  variables: { HOME: "/home/ann", LEADERLAB_LND_VERSION: "0.20.1" },
};

function refuse(argv: readonly string[], files: Record<string, string> = {}) {
  const environment = createFakeEnvironment({ ...home, files });
  const outcome = parseLndConfig(["--sim.strict", ...argv], environment);
  assert.ok(outcome.outcome === "exit", `${argv.join(" ")} is refused`);
  assert.equal(outcome.exitCode, 1);
  return outcome;
}

test("an invalid command line is refused twice, with lnd's texts", () => {
  for (const { input, text } of findRecorded("twice")) {
    const { stderr, log } = refuse(input as string[]);
    assert.deepEqual(stderr, [text, `failed to load config: ${text}`]);
    assert.deepEqual(log, []);
  }
});

test("contradictory settings are refused once, with lnd's texts", () => {
  for (const { input, text } of findRecorded("once")) {
    const { stderr, log } = refuse(input as string[]);
    assert.deepEqual(stderr, [`failed to load config: ${text}`], String(input));
    assert.deepEqual(log, []);
  }
});

test("errors after lnd has opened its log are in the log too", () => {
  for (const { input, text } of findRecorded("logged")) {
    const { stderr, log } = refuse([...regtest, ...(input as string[])]);
    assert.deepEqual(stderr, [`failed to load config: ${text}`], String(input));
    // Two checks of the chain run before the log is open.
    const isEarly = text.includes("error validating bitcoin params");
    const said = log.filter((line) => line.text === `Error validating config: ${text}`);
    assert.equal(said.length, isEarly ? 0 : 1, String(input));
  }
});

test("an invalid lnd.conf is refused once, with the file and the line", () => {
  for (const { input, text } of findRecorded("file")) {
    const { stderr, log } = refuse(["-C", "/lnd.conf", ...regtest], { "/lnd.conf": String(input) });
    assert.deepEqual(stderr, [`failed to load config: ${text}`]);
    assert.deepEqual(log, []);
  }
});

test("a wrong debug level also points to the help", () => {
  const { stderr, log } = refuse([...regtest, "--debuglevel=loud"]);
  const usage = "Use lnd -h to show usage";
  const text =
    "ValidateConfig: error parsing debug level: the specified debug level [loud] is invalid";
  assert.deepEqual(stderr, [usage, `failed to load config: ${text}`]);
  assert.deepEqual(
    log.map((line) => line.text),
    [`Incorrect usage: ${usage}`, `Error validating config: ${text}`],
  );
});

test("missing credentials of a chain backend are reported after the attempt is announced", () => {
  const { stdout, stderr } = refuse(["--bitcoin.regtest"]);
  assert.deepEqual(stdout, ["Attempting automatic RPC configuration to btcd"]);
  assert.match(stderr[0] ?? "", /open \/home\/ann\/\.btcd\/btcd\.conf: no such file or directory/);
});
