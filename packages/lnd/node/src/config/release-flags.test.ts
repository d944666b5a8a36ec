import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parseLndConfig } from "./config.ts";
import { createFakeEnvironment } from "./fake-environment.ts";
import { helpRow } from "./go-flags.ts";
import { latestRelease } from "./lnd-release.ts";
import { lndFlagRows } from "./release-flags.ts";

const [[, heading] = [], ...recorded] = readFileSync(
  new URL("./recorded-flags.tsv", import.meta.url),
  "utf8",
)
  .split("\n")
  .filter((line) => line !== "")
  .map((line) => line.split("\t"));

function load(version: string, flags: readonly string[] = [], conf = "") {
  const environment = createFakeEnvironment({ files: { "/lnd.conf": conf } });
  const versionFlags = version === "" ? [] : [`--sim.version=${version}`];
  return parseLndConfig(
    ["--configfile=/lnd.conf", "--bitcoin.regtest", ...versionFlags, ...flags],
    environment,
  );
}

function accepted(...args: Parameters<typeof load>) {
  const outcome = load(...args);
  assert.ok(outcome.outcome === "config", JSON.stringify(outcome));
  return outcome;
}

function rejected(...args: Parameters<typeof load>): string {
  const outcome = load(...args);
  assert.ok(outcome.outcome === "exit" && outcome.exitCode === 1, `${args} is rejected`);
  return `${outcome.stderr.at(-1)} ${outcome.hint ?? ""}`;
}

test("the newest release has exactly the flags that its help lists", () => {
  assert.equal(heading, `default in ${latestRelease.version}`, "run npm run lnd-flags");
  const ours = [helpRow, ...lndFlagRows].filter(
    ({ name, effect }) => (effect === "used" || effect === "accepted") && !name.startsWith("sim."),
  );
  assert.deepEqual(ours.map(({ name }) => name).sort(), recorded.map(([name]) => name).sort());
});

test("every default is the one that lnd's help prints", () => {
  const differences = recorded.flatMap(([name, value = ""]) => {
    const row = [helpRow, ...lndFlagRows].find((candidate) => candidate.name === name);
    // go-flags does not print the default of a switch, and prints a map in braces.
    if (value === "LOCAL" || row?.type === "bool") return [];
    const expected = value.replace(/^\{(.*)\}$/, "$1");
    return row?.default === expected ? [] : [`${name}: ${row?.default} instead of ${expected}`];
  });
  assert.deepEqual(differences, []);
});

test("before 0.18.3 the session TTL is 60 s and there is no leader check", () => {
  const election = (version: string) => {
    const { cluster, leaderCheck } = accepted(version).config;
    return [cluster.leaderSessionTtlSeconds, leaderCheck.attempts];
  };
  assert.deepEqual(["0.17", "0.18.2", "0.18.3", "0.18"].map(election), [
    [60, 0],
    [60, 0],
    [90, 1],
    [90, 1],
  ]);
});

test("a flag of another release is rejected, with the release that added or removed it", () => {
  assert.match(
    rejected("0.18.2", ["--healthcheck.leader.interval=30s"]),
    /unknown flag `healthcheck.leader.interval' .* was added in lnd 0.18.3, and this node simulates 0.18.2/,
  );
  assert.match(rejected("0.22", ["--tor.v2", "--version"]), /was removed in lnd 0.21/);
  assert.match(
    rejected("0.18", [], "[Bitcoin]\nbitcoin.testnet4=1"),
    /lnd.conf:2: unknown option.* added in lnd 0.19/,
  );
  accepted("0.17", ["--litecoin.active", "--neutrino.feeurl=x"]);
});

test("a misspelling is never corrected to a flag that cannot be undone", () => {
  assert.match(rejected("", ["--no-reputation"]), /did you mean --routing\.no-reputation\?/);
  for (const version of ["0.21", "0.22"]) {
    for (const flag of ["--db.use-nativesql", "--db.use-native-sql-walet", "--use-native-sql"])
      assert.doesNotMatch(rejected(version, [flag]), /did you mean/);
  }
});

test("lnd.conf can choose the release, and the command line overrides it", () => {
  assert.match(rejected("", ["--fee.url=x"], "sim.version=0.17"), /unknown flag `fee.url'/);
  assert.equal(accepted("0.19", ["--fee.url=x"], "sim.version=0.17").config.release.minor, 19);
});

test("before 0.18.3 an unknown section is a warning, and the rest of the file is ignored", () => {
  const conf = "alias=kept\n[leader]\nhealthcheck.leader.attempts=2\n[cluster]\ncluster.id=ignored";
  const { config, log } = accepted("0.18.2", [], conf);
  assert.equal(config.alias, "kept");
  assert.notEqual(config.cluster.id, "ignored");
  assert.equal(log[0]?.text, "could not find option group `leader'");
  assert.equal(accepted("0.18.3", [], conf).config.cluster.id, "ignored");
  assert.match(rejected("0.18.3", [], "[Litecoin]"), /could not find option group `Litecoin'/);
});

test("limits and deprecations apply from the release that introduced them", () => {
  accepted("0.20", ["--bitcoin.timelockdelta=18"]);
  assert.match(rejected("0.21", ["--bitcoin.timelockdelta=18"]), /must be at least 24/);
  for (const version of ["0.20.1", "0.21.0"]) accepted(version, ["--max-cltv-expiry=50"]);
  for (const version of ["0.20.2", "0.21.1", "0.22"]) {
    assert.match(
      rejected(version, ["--max-cltv-expiry=50"]),
      /max-cltv-expiry must be at least 80/,
    );
  }
  const strict = ["--sim.strict", "--bitcoin.node=nochainbackend"];
  assert.match(rejected("0.17", strict), /either bitcoin.active or litecoin.active must be set/);
  assert.deepEqual(accepted("0.17", [...strict, "--bitcoin.active"]).log, []);
  assert.match(accepted("0.18", ["--bitcoin.active"]).log[0]?.text ?? "", /is deprecated/);
});

test("each release announces its own feature bits", () => {
  const features = (version: string) => accepted(version).config.features.join(" ");
  assert.equal(features("0.17"), "0 5 7 9 12 14 17 23 27 31 45 2023");
  assert.equal(features("0.19"), "0 5 7 8 12 14 17 23 25 27 31 45 261 2023");
  assert.equal(features("0.21"), "0 5 7 8 12 14 17 23 25 27 31 35 39 44 261 2023");
});
