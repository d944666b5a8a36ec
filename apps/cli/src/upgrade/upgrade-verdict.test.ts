import assert from "node:assert/strict";
import { test } from "node:test";
import type { MethodUsage } from "@leaderlab/lnd-lightning";
import { compareRuns, type VersionRun } from "./upgrade-report.ts";

type Outcome = "succeeded" | "failed" | "notSimulated" | "cancelled";
type Calls = Readonly<Record<string, Outcome>>;
type Run = Omit<VersionRun, "version">;

/** A run that makes one call to each method, such as `Lightning.GetInfo`. */
function run(
  calls: Calls,
  { failure, nodeVersion }: { failure?: string; nodeVersion?: string } = {},
): Run {
  const methods = Object.entries(calls).map(
    ([name, outcome]): MethodUsage => ({
      name: `${name.startsWith("Router.") ? "routerrpc" : "lnrpc"}.${name}`,
      calls: 1,
      succeeded: Number(outcome === "succeeded"),
      failed: Number(outcome === "failed"),
      notSimulated: Number(outcome === "notSimulated"),
      ...(name === "Lightning.SendPaymentSync" && {
        replacement: "routerrpc.Router.SendPaymentV2",
      }),
    }),
  );
  const node = {
    calls: methods.length,
    uses: [],
    methods,
    ...(nodeVersion && { version: nodeVersion }),
  };
  return { failure, nodes: [node] };
}

const compare = (from: Run, to: Run) =>
  compareRuns({ ...from, version: "0.20" }, { ...to, version: "0.21" });
const getInfo: Calls = { "Lightning.GetInfo": "succeeded" };
const plus = (outcome: Outcome): Calls => ({ ...getInfo, "Lightning.AddInvoice": outcome });
const rejected: Calls = { "Lightning.GetInfo": "failed" };
const ready: Calls = { "State.GetState": "succeeded" };
const failing = { failure: "exit code 1" };

const inconclusiveRuns: readonly (readonly [string, Run, Run, string, RegExp])[] = [
  ["neither run makes a call", run({}), run({}), "noCalls", /never called a node.*LND_GRPC_HOST/],
  ["the second run is cached", run(getInfo), run({}), "noCalls", /no calls to lnd 0\.21.*-count=1/],
  ["the first run is cached", run({}), run(getInfo), "noCalls", /no calls to lnd 0\.20/],
  [
    "the first run is cached and the second fails",
    run({}),
    run(getInfo, failing),
    "noCalls",
    /lnd 0\.20/,
  ],
  [
    "the second run fails before its first call",
    run(getInfo),
    run({}, failing),
    "noCalls",
    /stopped early/,
  ],
  [
    "the program pins its node to the old version",
    run(getInfo, { nodeVersion: "0.20" }),
    run(getInfo, { nodeVersion: "0.20" }),
    "noCalls",
    /0\.21 only called nodes of other versions/,
  ],
  [
    "part of the second run is cached",
    run(plus("succeeded")),
    run(getInfo),
    "partialRun",
    /called Lightning\.AddInvoice on lnd 0\.20 but not/,
  ],
  ["every call is rejected", run(rejected), run(rejected), "noSuccessfulCalls", /LND_MACAROON_HEX/],
  [
    "every call is cancelled",
    run(getInfo),
    run({ "Lightning.GetInfo": "cancelled" }),
    "noSuccessfulCalls",
    /GetInfo/,
  ],
  [
    "only the readiness check succeeds",
    run({ ...ready, ...rejected }),
    run({ ...ready, ...rejected }),
    "noSuccessfulCalls",
    /calls to Lightning\.GetInfo succeeded/,
  ],
  [
    "only the wallet's creation succeeds",
    run({ "WalletUnlocker.InitWallet": "succeeded", ...rejected }),
    run({ "WalletUnlocker.InitWallet": "succeeded", ...rejected }),
    "noSuccessfulCalls",
    /calls to Lightning\.GetInfo succeeded/,
  ],
  [
    "only the readiness check goes to the new version",
    run(getInfo),
    { ...run(ready), nodes: [...run(ready).nodes, ...run(getInfo, { nodeVersion: "0.20" }).nodes] },
    "noCalls",
    /0\.21 only called nodes of other versions/,
  ],
  [
    "a removed method is skipped, and an unrelated one is new",
    run({ ...getInfo, "Lightning.SendPaymentSync": "succeeded" }),
    run(plus("succeeded")),
    "partialRun",
    /called Lightning\.SendPaymentSync on lnd 0\.20 but not/,
  ],
  [
    "several methods are skipped, and only one is new",
    run({ ...plus("succeeded"), "Lightning.ListPeers": "succeeded" }),
    run({ ...getInfo, "Lightning.ListInvoices": "succeeded" }),
    "partialRun",
    /AddInvoice, Lightning\.ListPeers/,
  ],
  [
    "the second run is cached after a readiness check",
    run(getInfo),
    run(ready),
    "partialRun",
    /called Lightning\.GetInfo/,
  ],
  [
    "the program ignores a new error",
    run(plus("succeeded")),
    run(plus("failed")),
    "ignoredErrors",
    /AddInvoice succeeded only on lnd 0\.20/,
  ],
  [
    "a call is not simulated",
    run(plus("notSimulated")),
    run(plus("notSimulated")),
    "notSimulated",
    /does not simulate.*AddInvoice/,
  ],
  [
    "the second run fails on a call that is not simulated",
    run(getInfo),
    run(plus("notSimulated"), failing),
    "notSimulated",
    /AddInvoice/,
  ],
  [
    "both runs fail",
    run(getInfo, failing),
    run(getInfo, failing),
    "failsOnBoth",
    /pass on 0\.20 first/,
  ],
  [
    "a node's report is lost",
    run(getInfo),
    { ...run(getInfo), usageError: "ENOSPC" },
    "unreadableUsage",
    /ENOSPC/,
  ],
];

for (const [title, from, to, reason, advice] of inconclusiveRuns) {
  test(`inconclusive: ${title}`, () => {
    const report = compare(from, to);
    assert.deepEqual([report.verdict, report.reason], ["inconclusive", reason]);
    assert.match(report.summary, advice);
  });
}

test("a pass states what was exercised, and what never succeeded", () => {
  const { verdict, summary } = compare(run(plus("failed")), run(plus("failed")));
  assert.equal(verdict, "works");
  assert.equal(
    summary,
    "The program works on lnd 0.21: 1 of 2 calls succeeded, to Lightning.GetInfo. No call to Lightning.AddInvoice succeeded.",
  );
});

test("a probe that only calls the State service can pass", () => {
  assert.equal(compare(run(ready), run(ready)).verdict, "works");
});

test("a program that switches to a newer method passes", () => {
  const newer = run({ ...getInfo, "Lightning.AddInvoiceV2": "succeeded" });
  assert.equal(compare(run(plus("succeeded")), newer).verdict, "works");
});

test("a program that needs the new version passes, with a warning", () => {
  const { verdict, summary } = compare(run(rejected, failing), run(getInfo));
  assert.equal(verdict, "works");
  assert.match(summary, /It fails on 0\.20/);
});

test("a program that fails only on the new version is broken by the upgrade", () => {
  assert.equal(compare(run(plus("succeeded")), run(rejected, failing)).verdict, "breaks");
});

test("a program that falls back on a replacement that it already used passes", () => {
  const v2 = run({ "Router.SendPaymentV2": "succeeded" });
  const legacy = run({ "Lightning.SendPaymentSync": "succeeded" });
  const from = { ...v2, nodes: [...v2.nodes, ...legacy.nodes] };
  assert.equal(compare(from, { ...v2, nodes: [...v2.nodes, ...v2.nodes] }).verdict, "works");
  assert.equal(compare(from, v2).reason, "partialRun");
});

test("a program that cannot even start on the old version passes, with a warning", () => {
  assert.match(compare(run({}, failing), run(getInfo)).summary, /works on .* It fails on 0\.20/);
});

test("an unsimulated call that the program tolerated does not excuse a new failure", () => {
  const calls = plus("notSimulated");
  assert.equal(compare(run(calls), run({ ...calls, ...rejected }, failing)).verdict, "breaks");
});

test("a pass points out a second run with far fewer calls, and calls to other versions", () => {
  const { nodes } = run(getInfo);
  const pinned = run(getInfo, { nodeVersion: "0.20" }).nodes;
  const { summary } = compare(
    { failure: undefined, nodes: [...nodes, ...nodes, ...nodes] },
    { failure: undefined, nodes: [...nodes, ...pinned] },
  );
  assert.match(summary, /0\.20 made 3 calls\. If your test runner caches/);
  assert.match(summary, /Calls to nodes of other versions \(1\) were not counted/);
});

test("a long list of methods is truncated", () => {
  const many = run(
    Object.fromEntries([..."ABCDEFGHIJ"].map((name) => [`Lightning.${name}`, "succeeded"])),
  );
  assert.match(compare(many, many).summary, /Lightning\.H and 2 more\.$/);
});
