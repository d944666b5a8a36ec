// Whole reports, as users read them.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { LabError } from "../messages/lab-error.ts";
import { crash } from "../points/faults/crash.ts";
import { kill } from "../points/faults/fail-over.ts";
import { reboot } from "../points/faults/reboot.ts";
import { stall } from "../points/faults/stall.ts";
import { FakeSweepLab } from "../testing/fake-sweep.ts";
import type { SweepOptions } from "./sweep-options.ts";
import { usualFixes } from "./usual-fixes.ts";

const points = ["in-flight", "before:SendPaymentV2"];

/** Sweeps a withdrawal, whose books are off by `errors[fault]` in the run of that fault. */
function sweepWithdrawal(errors: Record<string, number>, options: Partial<SweepOptions> = {}) {
  const lab = new FakeSweepLab();
  let balanceMsat = 0;
  return lab.sweep({
    run() {
      balanceMsat = -500;
      lab.books.worthMsat -= 500;
      for (const point of points) {
        const kind = lab.pass(point);
        if (kind === undefined || lab.points.injection === undefined) continue;
        balanceMsat += errors[`${kind} ${point}`] ?? 0;
        const end = { code: "NOT_FOUND", message: "payment isn't initiated" } as const;
        lab.points.injection.later.push({ method: "TrackPaymentV2", end });
        lab.points.injection.interrupted = [
          { method: "SendPaymentV2", end: { code: "CANCELLED", message: "" } },
        ];
      }
    },
    check: ({ gainedInRunMsat }) => assert.equal(balanceMsat, gainedInRunMsat),
    ...options,
  });
}

const getError = (sweep: Promise<unknown>) =>
  sweep.then(
    () => assert.fail("the sweep passed"),
    (error: LabError) => error,
  );

test("a pass names the faults that were off", async () => {
  assert.equal(
    (await sweepWithdrawal({})).message,
    `Your app survived 6 failovers and 5 other faults, at 2 of its 2 points.
  Not tested: a crash of your app (set \`crash\`), stalls longer than 3.5 s, outages longer than 3.5 s, a second fault, and split brain.
  It ran on simulated lnd.`,
  );
});

test("a failure tells its story, and has its fault, point and findings as fields", async () => {
  const error = await getError(sweepWithdrawal({ "disconnect before:SendPaymentV2": 500 }));
  assert.equal(
    error.message,
    `Your app did not survive the fault "disconnect before:SendPaymentV2".
  lnd:       The connection broke while SendPaymentV2 was waiting inside lnd, which went on with it later.
  App saw:   SendPaymentV2 was disconnected.
  App then:  TrackPaymentV2 failed with NOT_FOUND "payment isn't initiated".
  Result:    check failed: got 0, expected -500
  Waited:    10 s. If your app catches up later, raise the option \`patience\`, or set \`restart\`.
  Usual fix: ${usualFixes.trackPayment}
To replay it, set the option \`only\` to "disconnect before:SendPaymentV2".`,
  );
  const fields = {
    fault: "disconnect",
    point: "before:SendPaymentV2",
    findings: [{ kind: "check", text: "check failed: got 0, expected -500", isInLaterRun: false }],
  };
  const { fault, point, findings, failures } = error;
  assert.deepEqual({ fault, point, findings }, fields);
  assert.deepEqual(failures, [{ ...fields, group: 1 }]);
});

test("keepGoing groups the failures that have the same findings", async () => {
  const errors = { "kill in-flight": 500, "stop in-flight": 499, "crash before:SendPaymentV2": -5 };
  const error = await getError(
    sweepWithdrawal(errors, { keepGoing: true, crash() {}, restart() {} }),
  );
  assert.equal(
    error.message,
    `The sweep tried 13 of 13 faults, and 3 went wrong, with 2 different results.

Your app did not survive the failover "kill in-flight".
  lnd:       lnd-1 was killed with a payment in flight, which the next leader took over.
  App saw:   SendPaymentV2 was disconnected.
  App then:  TrackPaymentV2 failed with NOT_FOUND "payment isn't initiated".
  Result:    check failed: got 0, expected -500
  Waited:    10 s, and as long again after a restart.
  Usual fix: ${usualFixes.trackPayment}
  Also at:   stop in-flight.
To replay it, set the option \`only\` to "kill in-flight".

Your app did not survive the fault "crash before:SendPaymentV2".
  Fault:     Your app was killed before SendPaymentV2 took effect.
  App saw:   SendPaymentV2 was disconnected.
  App then:  TrackPaymentV2 failed with NOT_FOUND "payment isn't initiated".
  Result:    check failed: got -505, expected -500
  Waited:    10 s, and as long again after a restart.
  Usual fix: ${usualFixes.trackPayment}
To replay it, set the option \`only\` to "crash before:SendPaymentV2".`,
  );
  assert.deepEqual(
    error.failures?.map(({ group }) => group),
    [1, 1, 2],
  );
  assert.deepEqual(Object(error).untried, []);
});

test("keepGoing stops, and blames no later fault, if the books stay wrong", async () => {
  let isWrong = false;
  const lab = new FakeSweepLab();
  const run = () => {
    if (lab.pass("before:AddInvoice")) isWrong = true;
  };
  const error = await getError(lab.sweep({ keepGoing: true, run, check: () => !isWrong }));
  assert.deepEqual([error.code, error.failures?.length], ["LAB_SWEEP_FAILED", 1]);
  assert.deepEqual(lab.lines, [
    "sweep 1/4: kill before:AddInvoice",
    "  failed: check returned false.",
  ]);
  assert.deepEqual(
    Object(error).untried,
    ["stop", "reboot", "outage"].map((kind) => `${kind} before:AddInvoice`),
  );
  assert.match(
    error.message,
    /^The sweep tried 1 of 4 faults, and 1 went wrong\.\nIt stopped early: .*gainedInRunMsat.*\n {2}check returned false\.\n\n/,
  );
});

test("a usual fix is printed only if the app's calls show that mistake", async () => {
  const broken = { method: "SendPaymentV2", end: { code: "CANCELLED", message: "" } } as const;
  const told = { method: "TrackPaymentV2", lastState: "SUCCEEDED" } as const;
  const locked = { method: "TrackPaymentV2", end: { code: "UNKNOWN", message: "locked" } } as const;
  for (const [kind, interrupted, later, fix] of [
    [crash, [broken], [{ method: "GetInfo" }], crash.usualFix?.text],
    [crash, [broken], [told], undefined],
    [crash, [{ ...broken, method: "DecodePayReq" }], [], undefined],
    [stall, [broken], [], stall.usualFix?.text],
    [stall, [broken], [told], undefined],
    [stall, [{ ...told, method: "SendPaymentV2" }], [], undefined],
    [reboot, [broken], [locked], reboot.usualFix?.text],
    [reboot, [broken], [locked, told], undefined],
    [kill, [broken], [], usualFixes.trackPayment],
    [kill, [broken], [told], undefined],
    [kill, [broken], [{ method: "SendPaymentSync", end: { code: "OK", message: "" } }], undefined],
    [kill, [{ ...broken, method: "DecodePayReq" }], [], undefined],
  ] as const) {
    const lab = new FakeSweepLab();
    const run = () => {
      lab.books.worthMsat -= 1;
      lab.pass("lost:DecodePayReq");
      if (lab.pass("in-flight")) Object.assign(lab.points.injection ?? {}, { interrupted, later });
    };
    const faults = { stall: 1, crash() {}, restart() {} };
    const options = {
      ...faults,
      only: `${kind.name} in-flight`,
      check: () => !lab.points.injection,
    };
    const { message } = await getError(lab.sweep({ ...options, run }));
    assert.equal(/Usual fix: (.*)/.exec(message)?.[1], fix, message);
  }
});

test("a failed sweep also names the faults after which the app needed a restart", async () => {
  const lab = new FakeSweepLab();
  let fault: string | undefined;
  const error = await getError(
    lab.sweep({
      run: () => (fault = lab.pass("before:AddInvoice")),
      check: () => fault === undefined,
      restart() {
        if (fault === "kill") fault = undefined;
      },
    }),
  );
  assert.deepEqual([error.fault, error.late], ["stop", ["kill before:AddInvoice"]]);
  assert.match(error.message, /Late, until the restart: kill before:AddInvoice\.$/);
});

test("a failure names the calls that the app made after its restart", async () => {
  const lab = new FakeSweepLab();
  const restart = () => lab.points.injection?.later.push({ method: "ListPayments" });
  const error = await getError(lab.sweep({ restart, check: () => !lab.points.injection }));
  assert.match(error.message, /App then: +ListPayments is still running/);
});

test("the log shows each fault as it begins, and its outcome as it ends", async () => {
  const lab = new FakeSweepLab();
  let [runCount, fault] = [0, "" as string | undefined];
  const sweep = lab.sweep({
    keepGoing: true,
    run() {
      if (++runCount === 1) lab.pass("lost:GetInfo");
      fault = lab.pass("before:AddInvoice");
    },
    check: () => assert.ok(fault !== "stop" && fault !== "reboot", `wrong after ${fault}`),
    restart() {
      if (fault === "stop") fault = undefined;
    },
  });
  await getError(sweep);
  // Copies of the standard flows parse the lines that begin with "sweep".
  assert.deepEqual(lab.lines.slice(0, 10), [
    "sweep 1/7: kill before:AddInvoice",
    "  passed",
    "sweep 2/7: stop before:AddInvoice",
    "  late, until the restart: check failed: wrong after stop",
    "sweep 3/7: reboot before:AddInvoice",
    "  failed: check failed: wrong after reboot",
    "sweep 4/7: outage before:AddInvoice",
    "  passed",
    "sweep 5/7: kill lost:GetInfo",
    "  not reached",
  ]);
});

test("the log calls no fault passed or failed without evidence", async () => {
  const getOutcome = async (only: string, afterFault: (lab: FakeSweepLab) => void) => {
    const lab = new FakeSweepLab();
    const run = () => lab.pass("before:AddInvoice") && afterFault(lab);
    await lab.sweep({ only, run, crash() {}, restart() {} }).catch(() => {});
    return lab.lines[1] ?? "";
  };
  assert.equal(
    await getOutcome("crash", ({ points }) =>
      Object.assign(points.injection ?? {}, { isConfirmed: false }),
    ),
    "  not confirmed, but nothing went wrong",
  );
  assert.match(
    await getOutcome("kill", (lab) => (lab.openItems = { missed: [], held: [], inFlight: ["ab"] })),
    /^ {2}inconclusive: Payment ab… is still in flight/,
  );
});

test("the log blames the previous fault for a failure in a run that missed its point", async () => {
  const lab = new FakeSweepLab();
  let runCount = 0;
  const run = () => {
    if (++runCount === 1) lab.pass("lost:GetInfo");
    lab.pass("before:AddInvoice");
  };
  await getError(lab.sweep({ only: "kill", run, check: () => runCount < 5 }));
  assert.equal(
    lab.lines.at(-1),
    "  not reached, and kill before:AddInvoice failed in this later run: check returned false.",
  );
});
