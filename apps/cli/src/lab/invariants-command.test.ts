import assert from "node:assert/strict";
import { test } from "node:test";
import { startScriptedLab } from "../testing/scripted-lab.ts";

const { lab } = await startScriptedLab();

test("invariants are listed with their violations, and windows with their durations", async () => {
  const invariants = [
    { name: "a", says: "A", holds: true, checks: 2, violations: [] },
    { name: "b", says: "B", holds: false, violations: [{ seq: 4, message: "two leaders" }] },
    { name: "c", says: "C", holds: null, missing: "do C", violations: [] },
  ];
  const times = { count: 2, totalMs: 900_000, longestMs: 1500 };
  const windows = [
    { window: "overlap", ...times, open: [] },
    { window: "noLeader", ...times, open: [{ durationMs: 200 }] },
  ];
  const printed = `holds    a: A (2 checks)
broken   b: B
           event 4: two leaders
unknown  c: C
           do C

overlap: 2, longest 1.5 s, total 900.0 s
noLeader: 2, longest 1.5 s, total 900.0 s; open now for 0.2 s

Split brain: two or more nodes served at once for 1.5 s. Real lnd allows that, so it breaks no invariant.
An invariant was violated.
`;
  const { seen, ending } = await lab("invariants --verbose", {
    invariants,
    windows,
    verdict: "fail",
    missing: [],
  });
  assert.deepEqual([seen, ending], [printed, { code: 1 }]);
  const brief = await lab("invariants", { invariants, windows, verdict: "fail", missing: [] });
  assert.match(
    brief.seen,
    /^broken .*\n.*two leaders\noverlap.*\nnoLeader.*\nHeld: a\.\nNot exercised: c\.\nSplit brain/,
  );
});

test("invariants shows a first window that is still open, and hides one that never opened", async () => {
  const times = { count: 0, totalMs: 0, longestMs: 0 };
  const windows = [
    { window: "overlap", ...times, open: [] },
    { window: "noLeader", ...times, open: [{ durationMs: 200 }] },
  ];
  const { seen } = await lab("invariants", {
    invariants: [],
    windows,
    verdict: "inconclusive",
    missing: ["start a node"],
  });
  assert.match(seen, /^noLeader: .*open now for 0\.2 s\nInconclusive/);
});

test("invariants exits with 0 only for a pass, and with 2 when there is no evidence", async () => {
  const report = {
    invariants: [{ name: "a", holds: true, violations: [] }],
    windows: [],
    missing: [],
  };
  for (const [facts, code, status] of [
    [{ verdict: "pass" }, 0, "pass"],
    [{ verdict: "inconclusive" }, 2, "inconclusive"],
    [{ invariants: [{ name: "a", holds: false, violations: [] }], verdict: "fail" }, 1, "fail"],
  ] as const) {
    const { stdout, ending } = await lab("invariants --json", { ...report, ...facts });
    assert.deepEqual([JSON.parse(stdout).status, ending], [status, { code }]);
  }
  const cases = [
    [{ ...report, verdict: "pass" }, 0, /1 of 1/],
    [{ ...report, verdict: "inconclusive", missing: ["start a node"] }, 2, /\n {2}start a node/],
    [report, 2, /not an invariant report/],
    [{ ...report, verdict: "maybe" }, 2, /not an invariant report/],
    [{ ...report, invariants: [null] }, 2, /not an invariant report/],
    [{}, 2, /not an invariant report/],
    [() => Response.json(null, { status: 500 }), 2, /HTTP 500/],
    [
      () =>
        new Response(new ReadableStream({ pull: (body) => body.enqueue(new Uint8Array(2 ** 20)) })),
      2,
      /exceeds the limit/,
    ],
  ] as const;
  for (const [reply, code, text] of cases) {
    const { seen, ending } = await lab("invariants", reply);
    assert.deepEqual(ending, { code });
    assert.match(seen, text);
  }
});
