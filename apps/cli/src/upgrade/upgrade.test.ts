import assert from "node:assert/strict";
import { test } from "node:test";
import type { ApiUse } from "@leaderlab/lnd-lightning";
import { parseLndRelease } from "@leaderlab/lnd-node/release";
import { runAt } from "../testing/fake-terminal.ts";
import { listOtherChanges, withMethodChanges } from "./table-changes.ts";
import { compareRuns, renderUpgrade } from "./upgrade-report.ts";

const use = (versions: ApiUse["versions"]): ApiUse => ({
  kind: "field",
  name: "f",
  count: 1,
  versions,
});
const methods = [
  { name: "lnrpc.Lightning.GetInfo", calls: 1, succeeded: 1, failed: 0, notSimulated: 0 },
];
const run = (version: string, uses: readonly ApiUse[], failure?: string) => ({
  version,
  failure,
  nodes: [{ calls: 1, uses, methods }],
});

test("a use is reported by what happens to it up to the new version", () => {
  const classify = (versions: ApiUse["versions"]) =>
    compareRuns(run("0.18", [use(versions)]), run("0.20", [])).findings[0]?.change;
  assert.equal(classify({ deprecated: "0.17", removed: "0.21" }), "deprecated");
  assert.equal(classify({ deprecated: "0.17", removed: "0.20" }), "removed");
  assert.equal(classify({ added: "0.19" }), "added");
  assert.equal(classify({ added: "0.18" }), undefined);
  assert.equal(classify({ changed: "0.21" }), undefined);
});

test("a removed field breaks a program that passes, unless only its run on the old version sent it", () => {
  const uses = [use({ removed: "0.21" })];
  assert.equal(compareRuns(run("0.20", uses), run("0.21", uses)).verdict, "breaks");
  assert.equal(compareRuns(run("0.20", uses), run("0.21", [])).verdict, "works");
});

test("bad usage exits with 2 and says what to write", async () => {
  for (const [line, message] of [
    ["--from 0.20 -- x", /both versions are required/],
    ["--from 0.2 --to 0.21 -- x", /--from takes a release from 0\.17\.0 to/],
    ["--from 0.21 --to 0.20 -- x", /--to must be a later/],
    ["--from 0.20 --to 0.21", /a program is required/],
    ["--from 0.20 --to 0.21 --env A={adress} -- x", /unknown placeholder \{adress\}/],
  ] as const) {
    const { ending, stderr } = await runAt(["upgrade", ...line.split(" ")]);
    assert.deepEqual(ending, { code: 2 });
    assert.match(stderr, message);
  }
});

test("the report lists findings by change and name, each with its counts and what to do", () => {
  const uses: readonly ApiUse[] = [
    { ...use({ added: "0.19" }), name: "new" },
    { ...use({ deprecated: "0.17" }), name: "c" },
    { ...use({ deprecated: "0.19", removed: "0.21" }), name: "a", replacement: "z" },
    { ...use({ deprecated: "0.19" }), name: "b", count: 2 },
    { ...use({ changed: "0.20" }), name: "fee", note: "it is higher" },
    { ...use({ changed: "0.18" }), name: "known" },
  ];
  const node = { calls: 1, uses, methods };
  const report = compareRuns(run("0.18", uses, "exit code 1"), {
    ...run("0.20", []),
    nodes: [node, node],
  });
  assert.equal(
    renderUpgrade(report),
    `
simulated lnd 0.18: failed (exit code 1), 1 call
simulated lnd 0.20: passed, 2 calls

Changed
  fee  (1× on 0.18, 2× on 0.20)
    since 0.20: it is higher

Deprecated
  a  (1× on 0.18, 2× on 0.20)
    removed in 0.21; use z
  b  (2× on 0.18, 4× on 0.20)
    leave it out
  c  (1× on 0.18, 2× on 0.20)
    leave it out

New
  new  (1× on 0.18, 2× on 0.20)
    requires 0.19 or later

The program works on lnd 0.20: 2 of 2 calls succeeded, to Lightning.GetInfo. It fails on 0.18, so upgrade lnd before you deploy it.
`,
  );
});

const path = (from: string, to: string) => ({
  from: parseLndRelease(from) ?? assert.fail(),
  to: parseLndRelease(to) ?? assert.fail(),
});

test("changes to a method that the program called are listed, and marked if not simulated", () => {
  const annotated = (version: string) => ({
    ...run(version, []),
    nodes: [withMethodChanges({ calls: 1, uses: [], methods }, path("0.18", "0.19"))],
  });
  const text = renderUpgrade(compareRuns(annotated("0.18"), annotated("0.19")));
  assert.match(
    text,
    /GetInfo {2}\(1× on 0.18, 1× on 0.19\)\n {4}since 0.19 \(not simulated\): `synced_to_chain`/,
  );
  assert.match(text, /since 0.19: The experimental endorsement/);
  assert.match(text, /works on lnd 0.19.* did not test the changes marked as not simulated/);
  assert.doesNotMatch(text, /LookupInvoice|Quiescence/);
});

test("a patch release has its own changes, and a backport counts on each branch", () => {
  assert.match(JSON.stringify(listOtherChanges(path("0.18.2", "0.18.3"))), /never stepped down/);
  assert.deepEqual(listOtherChanges(path("0.18.1", "0.18.2")), []);
  const usage = {
    calls: 1,
    uses: [],
    methods: methods.map((method) => ({ ...method, name: "lnrpc.Lightning.UpdateChannelPolicy" })),
  };
  const since = (from: string, to: string) =>
    withMethodChanges(usage, path(from, to)).uses.map(({ versions }) => versions.changed);
  assert.deepEqual(
    [since("0.20.1", "0.20.2"), since("0.20.1", "0.21.0"), since("0.20.1", "0.21.1")],
    [["0.20.2"], [], ["0.21.1"]],
  );
});

test("flags with which only the old version starts break the upgrade", () => {
  const newRun = { ...run("0.21", [], "lnd did not start"), nodes: [], startError: "unknown flag" };
  const { verdict, summary } = compareRuns(run("0.20", []), newRun);
  assert.deepEqual(
    [verdict, summary],
    ["breaks", "lnd 0.21 does not start with these flags: unknown flag"],
  );
});

/** Returns the notes that a program which calls one method gets: on that method, and the others. */
function describe(from: string, to: string, name: string): string[] {
  const parse = (text: string) => parseLndRelease(text) ?? assert.fail(text);
  const path = { from: parse(from), to: parse(to) };
  const used = methods.map((method) => ({ ...method, name }));
  const { uses } = withMethodChanges({ calls: 1, uses: [], methods: used }, path);
  return [uses, listOtherChanges(path)].map((list) => list.map(({ note }) => note).join(" "));
}

test("the report names the changes of patch releases", () => {
  const interceptor = "routerrpc.Router.HtlcInterceptor";
  const [finding = "", others = ""] = describe("0.21.2", "0.21.8", interceptor);
  assert.match(finding, /no longer offered again/);
  assert.match(others, /Multipath TCP.*etcd/);
  assert.doesNotMatch(describe("0.20.7", "0.21.8", interceptor).join(), /offered again|Multipath/);
});

test("the report names the renumbered indexes and the lack of a rollback", () => {
  for (const to of ["0.21", "0.21.8", "0.22"]) {
    const [finding = "", others = ""] = describe("0.20.3", to, "lnrpc.Lightning.ListPayments");
    assert.match(finding, /renumbers `payment_index`/);
    assert.match(others, /no rollback.*cannot revert.*upgrade-a-cluster\.md/);
  }
  assert.match(describe("0.20", "0.21", "routerrpc.Router.TrackPaymentV2")[0] ?? "", /renumbers/);
  const [invoices = ""] = describe("0.18", "0.19", "lnrpc.Lightning.SubscribeInvoices");
  assert.match(invoices, /`add_index`.*restarts `settle_index` at 1/);
  const patch = describe("0.21.2", "0.21.8", "lnrpc.Lightning.ListPayments");
  assert.doesNotMatch(patch.join(), /renumbers|rollback/);
});
