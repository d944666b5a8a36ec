import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeSweepLab } from "../testing/fake-sweep.ts";

const failure = (message: RegExp) => ({ code: "LAB_SWEEP_FAILED", message });
const inconclusive = (message: RegExp) => ({ code: "LAB_SWEEP_INCONCLUSIVE", message });
const forever = () => new Promise(() => {});

test("a sweep plays every fault at the points that move money first, and at plain reads last", async () => {
  const lab = new FakeSweepLab();
  const points = [
    ...["lost:GetInfo", "lost:TrackPaymentV2:NOT_FOUND", "before:AddInvoice", "lost:AddInvoice"],
    ...["lost:LookupInvoice:SETTLED", "before:SendCoins", "lost:SendCoins", "unpaid"],
  ];
  const { played } = await lab.sweep({ run: () => points.map((point) => lab.pass(point)) });
  const failovers = (point: string) => [`kill ${point}`, `stop ${point}`];
  assert.deepEqual(
    played.filter((name) => /^(kill|stop|disconnect)/.test(name)),
    [
      ...["unpaid", "before:SendCoins"].flatMap(failovers),
      "disconnect before:SendCoins",
      ...["lost:SendCoins", "before:AddInvoice", "lost:AddInvoice"].flatMap(failovers),
      ...["lost:LookupInvoice:SETTLED", "lost:TrackPaymentV2:NOT_FOUND"].flatMap(failovers),
      ...failovers("lost:GetInfo"),
    ],
  );
});

test("a sweep has no verdict once a real node has reported something unknown", async () => {
  for (const isCorrect of [true, false]) {
    const lab = new FakeSweepLab();
    let hasFailed = false;
    lab.books.describeUnknowns = () => (hasFailed ? "lnd reported the invoice state 7" : undefined);
    const run = () => {
      if (lab.pass("before:AddInvoice")) hasFailed = true;
    };
    await assert.rejects(
      lab.sweep({ run, check: () => isCorrect || !hasFailed }),
      inconclusive(/lnd reported the invoice state 7/),
    );
  }
});

test("check gets the current fault, which is also that of the next restart", async () => {
  const lab = new FakeSweepLab();
  const calls: unknown[] = [];
  let isWrong = false;
  await lab.sweep({
    run: () => (isWrong = lab.pass("before:AddInvoice") === "stop"),
    check({ fault, point }) {
      if (calls.at(-1) !== `${fault} ${point}`) calls.push(`${fault} ${point}`);
      return !isWrong;
    },
    // An argument would replace the default of a function such as `start(port = 3000)`.
    restart(...args: unknown[]) {
      calls.push(args);
      isWrong = false;
    },
  });
  const [kill, stop] = ["kill before:AddInvoice", "stop before:AddInvoice"];
  assert.deepEqual(calls.slice(0, 5), ["undefined undefined", kill, stop, [], stop]);
});

test("a point counts as not reached after three runs without it", async () => {
  const lab = new FakeSweepLab();
  let runCount = 0;
  const run = () => {
    if (++runCount === 1) lab.pass("lost:GetInfo");
    lab.pass("before:AddInvoice");
  };
  const { unreached } = await lab.sweep({ run, only: "kill" });
  // Two clean runs, three misses, one with the fault, and one that shows the recovery.
  assert.deepEqual([unreached, runCount], [["kill lost:GetInfo"], 7]);
});

test("the patience starts when the outage has ended", async () => {
  const sweep = (catchUpMs: number) => {
    const lab = new FakeSweepLab();
    let rightAtMs = 0;
    return lab.sweep({
      only: "kill",
      outage: "1m",
      run() {
        if (lab.pass("before:AddInvoice")) rightAtMs = lab.clock.now() + 60_000 + catchUpMs;
      },
      check: () => lab.clock.now() >= rightAtMs,
    });
  };
  assert.equal((await sweep(9900)).played.length, 1);
  await assert.rejects(sweep(10_500), failure(/check returned false.*Waited: +10 s/s));
});

test("books that are right only for a moment do not pass", async () => {
  const lab = new FakeSweepLab();
  let checksLeft = Number.POSITIVE_INFINITY;
  const run = () => {
    if (lab.pass("before:AddInvoice")) checksLeft = 1;
  };
  await assert.rejects(lab.sweep({ run, check: () => checksLeft-- > 0 }), failure(/ Result: /));
});

test("books that a restart repairs are late, and a restart that fails is inconclusive", async () => {
  const sweep = (restart: () => void) => {
    const lab = new FakeSweepLab();
    let isWrong = false;
    return lab.sweep({
      run() {
        if (lab.pass("before:AddInvoice") === "stop") isWrong = true;
      },
      check: () => !isWrong,
      restart() {
        restart();
        isWrong = false;
      },
    });
  };
  assert.deepEqual((await sweep(() => {})).late, ["stop before:AddInvoice"]);
  await assert.rejects(
    sweep(() => assert.fail("no such file")),
    inconclusive(/restart failed: no such file/),
  );
});

test("a run that hangs after a fault is abandoned, and the pass says so", async () => {
  const lab = new FakeSweepLab();
  const { message } = await lab.sweep({
    run: () => lab.pass("before:AddInvoice") === "kill" && forever(),
  });
  assert.match(message, /run was still waiting.*: kill before:AddInvoice\./);
});

test("a happy path that never works again is a failure only if the app stayed away", async () => {
  for (const [later, verdict] of [
    [[], failure(/Later run: run failed: down.*Connect again/s)],
    [[{ method: "AddInvoice", lastState: "" }], inconclusive(/cannot go on/)],
    [[{ method: "SubscribeInvoices" }], inconclusive(/cannot go on/)],
  ] as const) {
    const lab = new FakeSweepLab();
    let isDown = false;
    const run = () => {
      isDown ||= lab.pass("before:AddInvoice") !== undefined;
      lab.points.injection?.later.push(...(later as readonly never[]));
      if (isDown) throw new Error("down");
    };
    await assert.rejects(lab.sweep({ run }), verdict);
  }
});

test("a second payment fails the sweep only if a replay confirms it", async () => {
  for (const [repeats, verdict] of [
    [2, failure(/made 2 payments or sends, but only 1/)],
    [1, inconclusive(/but not in its replay/)],
  ] as const) {
    const lab = new FakeSweepLab();
    let repeatsLeft = repeats;
    const run = () => {
      lab.paymentCount += lab.pass("before:SendCoins") && repeatsLeft-- > 0 ? 2 : 1;
    };
    await assert.rejects(lab.sweep({ run }), verdict);
  }
});

test("a payment that its payee still holds is inconclusive, and an invoice that the app holds fails", async () => {
  for (const [held, verdict] of [
    [[], inconclusive(/still in flight/)],
    [["ab"], failure(/still holds an HTLC/)],
  ] as const) {
    const lab = new FakeSweepLab();
    const run = () => {
      if (lab.pass("before:AddInvoice")) lab.openItems = { missed: [], held, inFlight: ["ab"] };
    };
    await assert.rejects(lab.sweep({ run }), verdict);
  }
});

test("check gets the gain since the sweep began, and since the last run", async () => {
  const lab = new FakeSweepLab();
  lab.books.worthMsat = 500;
  const gains = new Set<string>();
  await lab.sweep({
    only: "kill",
    run() {
      lab.books.worthMsat += 10;
      lab.pass("before:AddInvoice");
    },
    check: ({ gainedMsat, gainedInRunMsat }) => gains.add(`${gainedMsat} ${gainedInRunMsat}`),
  });
  assert.deepEqual([...gains], ["10 10", "20 10", "30 10", "40 10"]);
});

test("the next fault waits for a subscription, but only once for one that stays closed", async () => {
  for (const [closedMs, minMs, maxMs] of [
    [4000, 8000, 9000],
    [3_000_000, 10_000, 11_000],
  ] as const) {
    const lab = new FakeSweepLab();
    const subscribe = () => Object.assign(lab.points, { subscriptions: ["SubscribeInvoices"] });
    subscribe();
    const faultTimes: number[] = [];
    const run = () => {
      for (const point of ["before:AddInvoice", "lost:AddInvoice", "unpaid"]) {
        if (!lab.pass(point)) continue;
        faultTimes.push(lab.clock.now());
        lab.points.subscriptions = [];
        lab.clock.setTimer(closedMs, subscribe);
      }
    };
    await lab.sweep({ run, only: "kill" });
    const elapsedMs = (faultTimes[2] ?? 0) - (faultTimes[0] ?? 0);
    assert.ok(elapsedMs >= minMs && elapsedMs < maxMs, `${elapsedMs} ms`);
  }
});

test("a happy path that fails, hangs or has too many points is inconclusive", async () => {
  const sweep = (run: (lab: FakeSweepLab) => unknown) => {
    const lab = new FakeSweepLab();
    return lab.sweep({ run: () => run(lab) });
  };
  await assert.rejects(sweep(forever), inconclusive(/run did not return within 60 s/));
  await assert.rejects(
    sweep((lab) => assert.equal(lab.paymentCount++, 0)),
    inconclusive(/fails when it is repeated/),
  );
  await assert.rejects(
    sweep((lab) => Array.from({ length: 201 }, (_, i) => lab.pass(`before:AddInvoice#${i + 2}`))),
    inconclusive(/more than 200 points/),
  );
});

test("a function that hangs is no verdict on the app", async () => {
  for (const name of ["check", "crash", "restart"]) {
    const lab = new FakeSweepLab();
    const hang = () => lab.points.injection && forever();
    await assert.rejects(
      lab.sweep({ only: "crash", crash: () => {}, restart: () => {}, [name]: hang }),
      inconclusive(new RegExp(`: ${name} did not return within 60 s`)),
    );
  }
});

test("each fault is played only where it exists, and only if it is on", async () => {
  const play = async (options: object) => {
    const lab = new FakeSweepLab();
    const points = ["before:AddInvoice", "before:SendCoins", "in-flight"];
    const { played } = await lab.sweep({
      run: () => points.map((point) => lab.pass(point)),
      ...options,
    });
    return played.filter((name) => !/^(kill|stop)/.test(name)).join(", ");
  };
  assert.equal(await play({ only: "disconnect" }), "disconnect before:SendCoins");
  assert.equal(
    await play({ only: "in-flight", abort: false, crash() {}, restart() {} }),
    "reboot in-flight, stall in-flight, outage in-flight, crash in-flight",
  );
  for (const options of [
    { only: "crash" },
    { only: "reboot unpaid", reboot: false },
    { crash() {} },
  ])
    await assert.rejects(play(options), { code: "LAB_INVALID_ARGUMENT" });
  await assert.rejects(
    new FakeSweepLab().sweep({ only: "disconnect" }),
    inconclusive(/did not reach a point that has the fault disconnect/),
  );
});

test("setup has no points and no faults, but its gain counts", async () => {
  const lab = new FakeSweepLab();
  const { played } = await lab.sweep({
    only: "kill",
    setup() {
      assert.equal(lab.pass("unpaid") ?? lab.pass("before:AddInvoice"), undefined);
      lab.books.worthMsat += 7;
    },
    check: ({ gainedInRunMsat }) => gainedInRunMsat === 7,
  });
  assert.deepEqual(played, ["kill before:AddInvoice"]);
});

test("a run that keeps failing after a stall is not blamed on a connection", async () => {
  const lab = new FakeSweepLab();
  let isDown = false;
  const run = () => {
    lab.pass("before:AddInvoice");
    isDown ||= lab.pass("unpaid") !== undefined;
    if (isDown) throw new Error("over the daily limit");
  };
  await assert.rejects(
    lab.sweep({ run, only: "stall", stall: "1s" }),
    inconclusive(/cannot go on/),
  );
});

test("an app with a subscription gets two seconds on top of the patience", async () => {
  const lab = new FakeSweepLab();
  let rightAtMs = 0;
  const run = () => {
    if (!lab.pass("before:AddInvoice") || !lab.points.injection) return;
    lab.points.injection.interrupted = [{ method: "SubscribeInvoices" }];
    rightAtMs = lab.clock.now() + 11_900;
  };
  const { played } = await lab.sweep({ run, check: () => lab.clock.now() >= rightAtMs });
  assert.equal(played.length, 4);
});

test("after a restart, the verdict waits again for a subscription that had stayed closed", async () => {
  const lab = new FakeSweepLab();
  const subscribe = () => Object.assign(lab.points, { subscriptions: ["SubscribeInvoices"] });
  subscribe();
  let isWrong = false;
  const { late } = await lab.sweep({
    run() {
      if (lab.pass("before:AddInvoice")) [isWrong, lab.points.subscriptions] = [true, []];
    },
    check: () => !isWrong,
    restart() {
      isWrong = false;
      lab.clock.setTimer(3000, subscribe);
    },
  });
  assert.deepEqual([late.length, lab.points.subscriptions.length], [4, 1]);
});

test("a crash counts as survived only if the lab has confirmed one", async () => {
  const sweep = async (confirmed: string) => {
    const lab = new FakeSweepLab();
    const run = () => {
      for (const point of ["unpaid", "before:AddInvoice"]) {
        if (lab.pass(point) === "crash" && lab.points.injection)
          lab.points.injection.isConfirmed = point === confirmed;
      }
    };
    return (await lab.sweep({ run, crash() {}, restart() {} })).message;
  };
  assert.match(
    await sweep("unpaid"),
    /^Your app survived 5 failovers and 5 other faults.*\n +Not tested/,
  );
  assert.match(
    await sweep("neither"),
    /^Your app survived 5 failovers and 3 other faults, .*\n +Not confirmed.*: crash unpaid, crash before:AddInvoice\./,
  );
});
