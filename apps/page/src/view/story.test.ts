import assert from "node:assert/strict";
import { test } from "node:test";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import {
  buildEvent,
  buildOutage,
  cut,
  type EventInput,
  elected,
  etcdStops,
  expires,
  inject,
  invoiceAdded,
  invoiceFails,
  leads,
  members,
  type Script,
  stateAfter,
  waits,
} from "../testing/timelines.ts";
import { formatDuration, formatTick, formatTime } from "./format-time.ts";
import { requestSpan } from "./request-span.ts";
import { describeFault, outageLine, recoveryLine, storyLine } from "./story.ts";

/** An event's line after a script; `>` marks an action, and `!` a problem. */
function lineOf(input: EventInput, ...before: Script): string | undefined {
  const line = storyLine(buildEvent(input), stateAfter(...before, input), stateAfter(...before));
  return line && `${line.isAction ? "> " : ""}${line.isProblem ? "! " : ""}${line.caption}`;
}

const [node, member, client] = ["lnd-1", "etcd-2", "app"];
const asked = { client, member, call: 1, key: "k" };
const answered = { ...asked, kind: "etcdAnswered", code: "OK", tookMs: 1 } as const;

test("the story separates what the user did from what followed, and marks what is bad", () => {
  const payment = { payment: "", from: "bob", to: "lnd", satoshis: 1234 };
  const cases: readonly (readonly [EventInput, string | undefined])[] = [
    [{ kind: "killed", node }, "> lnd-1 was killed"],
    [
      { kind: "killed", node, killedBy: "watchdog", reason: "its key is gone" },
      "lnd-1 was killed by its watchdog: its key is gone",
    ],
    [{ kind: "stopping", node }, "> lnd-1 was stopped"],
    [{ kind: "paused", node }, "> lnd-1 was frozen"],
    [{ kind: "resumed", node }, "> lnd-1 was unfrozen"],
    [{ kind: "nodeStarted", node }, "> lnd-1 started"],
    [{ kind: "nodeStarted", node, cause: 1 }, "lnd-1 started"],
    [{ kind: "exited", node, code: 1 }, "lnd-1 exited"],
    [{ kind: "faultUndone", fault: "" }, "> Fault removed"],
    [{ kind: "memberStopped", member }, "> etcd-2 went down"],
    [{ kind: "memberPaused", member }, "> etcd-2 was frozen"],
    [{ kind: "memberResumed", member }, "> etcd-2 was unfrozen"],
    [{ kind: "memberStarted", member, endpoint: "" }, "etcd-2 started"],
    [{ kind: "memberFollows", member, leader: member, term: 2 }, "etcd-2 was elected etcd leader"],
    [{ kind: "memberFollows", member, leader: "etcd-1", term: 2 }, undefined],
    [{ ...asked, kind: "etcdAsked", request: "get" }, "> app reads k"],
    [{ ...answered, request: "lock" }, "app holds lock “k”"],
    [
      { ...answered, request: "get", code: "UNAVAILABLE", message: "no leader" },
      "! app got an error: no leader",
    ],
    [{ kind: "clientPaused", client }, "> app was frozen"],
    [{ kind: "clientResumed", client }, "> app was unfrozen"],
    [{ kind: "clientKilled", client }, "> app was killed"],
    [expires(node), "! lnd-1's lease expired; etcd deleted its key"],
    [elected(node), "lnd-1 won the election"],
    [{ kind: "state", node, state: "RPC_ACTIVE" }, undefined],
    [{ kind: "paymentSent", ...payment }, "1,234 sat sent from bob to lnd"],
    [{ kind: "paymentEnded", payment: "", isSettled: true }, "The payment settled"],
    [{ kind: "paymentEnded", payment: "", isSettled: false }, "! The payment failed"],
    [{ kind: "channelClosed", by: "bob", isForced: true }, "! A channel was force-closed by bob"],
    [{ kind: "channelClosed", by: "lnd", isForced: false }, "! A channel was closed by lnd"],
    [invoiceAdded, undefined],
  ];
  for (const [input, expected] of cases) assert.equal(lineOf(input), expected);
});

test("a node that comes up beside a leader is a second leader", () => {
  const active = { kind: "state", node, state: "SERVER_ACTIVE" } as const;
  assert.equal(lineOf(active, waits(node)), "lnd-1 began serving as leader");
  assert.equal(lineOf(active, { kind: "nodeStarted", node }), "lnd-1 began serving");
  assert.equal(lineOf(active, leads("lnd-2")), "! Split brain: lnd-1 also became leader");
});

test("a leader learns that it lost only when etcd can answer it", () => {
  const slow = inject({ kind: "rpcDelay", method: "*", delayMs: 9000 });
  for (const [script, why] of [
    [[leads(node), etcdStops], "couldn't reach etcd"],
    [[leads(node), cut("lnd-1:etcd")], "couldn't reach etcd"],
    [[members(3), leads(node, member), cut("*:etcd-2")], "got no response from etcd-2"],
    [[members(3), leads(node, member), expires(node)], "learned that it was deposed"],
    [[waits("lnd-2"), leads(node), expires(node)], "learned that it was deposed"],
    [[leads(node), expires(node), slow], "failed its leader check"],
    [[leads(node)], "failed its leader check"],
  ] as const) {
    assert.equal(
      lineOf({ kind: "leadershipLost", node }, ...script),
      `! lnd-1 ${why} and began shutting down`,
    );
  }
});

test("the first failed invoice of an outage is explained by the node that it was sent to", () => {
  for (const [script, why] of [
    [[leads("lnd-2")], ": no node is available"],
    [[leads(node), { kind: "killed", node }], ": lnd-1 is down"],
    [[leads(node), { kind: "paused", node }], ": lnd-1 is frozen"],
    [[waits(node)], ": lnd-1 isn't the leader"],
    [[leads(node), cut("lnd-1:etcd")], ": lnd-1 is cut off from etcd"],
    [[leads(node), cut("lnd-1:etcd"), { kind: "stopping", node }], ": lnd-1 is shutting down"],
    [[leads(node), etcdStops], ": lnd-1 is cut off from etcd"],
    [[leads(node)], ": invoices are failing on lnd-1"],
  ] as const) {
    assert.equal(
      outageLine(buildOutage(5000), stateAfter(...script)).caption,
      `First failure${why}`,
    );
  }
});

test("an outage begins where a hanging invoice was sent, and ends with the next success", () => {
  const first = { ...invoiceFails, target: "proxy", hungMs: 4000, seq: 1, atMs: 9000, unixMs: 0 };
  const outage = { ...buildOutage(5000), first };
  const state = stateAfter(leads("lnd-2"), {
    kind: "proxyTurned",
    from: null,
    to: "lnd-2",
    why: "",
  });
  assert.deepEqual(outageLine(outage, state), {
    event: { ...first, atMs: 5000 },
    caption: "First failure: invoices are failing on lnd-2",
    isAction: false,
    isProblem: true,
  });
  const event = buildEvent(invoiceAdded, 16_000);
  assert.deepEqual(recoveryLine(event), {
    event,
    caption: "Downtime ended: an invoice succeeded",
    isAction: false,
    isProblem: false,
  });
});

test("a fault is described with its place and its amount", () => {
  const link = "lnd-1:etcd";
  const drift = { kind: "clockDrift", node, partsPerMillion: 0 } as const;
  const cases: readonly (readonly [FaultSpec, string])[] = [
    [{ kind: "etcdDown" }, "etcd went down"],
    [{ kind: "rpcDelay", method: "*", delayMs: 2000 }, "etcd responses delayed by 2.0 s"],
    [
      { kind: "rpcError", method: "Txn", code: "UNAVAILABLE" },
      "etcd is rejecting Txn (UNAVAILABLE)",
    ],
    [{ ...drift, skewMs: 1 }, "lnd-1's clock jumped ahead"],
    [{ ...drift, skewMs: -1 }, "lnd-1's clock jumped back"],
    [drift, "lnd-1: clockDrift"],
    [{ kind: "blackhole", link: "*:etcd" }, "All clients partitioned from etcd"],
    [{ kind: "blackhole", link: "*:etcd-2" }, "etcd-2 partitioned from its peers"],
    [{ kind: "blackhole", link: "etcd-1:etcd-2" }, "etcd-1 partitioned from etcd-2"],
    [{ kind: "reset", link: "*:etcd-2" }, "Connections reset on all links to etcd-2"],
    [{ kind: "latency", link, latencyMs: 250 }, "250 ms of latency added between lnd-1 and etcd"],
    [
      { kind: "bandwidth", link, bytesPerSecond: 9 },
      "Bandwidth limited to 9 bytes/s between lnd-1 and etcd",
    ],
    [{ kind: "dropKeepAlives", link }, "Keep-alives dropped between lnd-1 and etcd"],
    [{ kind: "dropWatchEvents", link }, "Watch events dropped between lnd-1 and etcd"],
    [{ kind: "loss", link, rate: 1 }, "Fault loss between lnd-1 and etcd"],
  ];
  for (const [spec, expected] of cases) assert.equal(describeFault(spec), expected);
});

test("a client's lane shows what it asks of etcd, and what comes of it", () => {
  const seen = { kind: "changeSeen", client, member, key: "k" } as const;
  const cases: readonly (readonly [EventInput, string])[] = [
    [{ ...asked, kind: "etcdAsked", request: "put", value: "1" }, "starting: writes k = 1"],
    [{ ...asked, kind: "etcdAsked", request: "watch" }, "starting: watches k"],
    [{ ...asked, kind: "etcdAsked", request: "lock" }, "starting: wants lock “k”"],
    [{ ...answered, request: "put", value: "1" }, "ready: wrote k = 1"],
    [{ ...answered, request: "put", code: "UNAVAILABLE" }, "danger: error"],
    [{ ...answered, request: "put", isFencedOff: true }, "ready: rejected: stale fencing token"],
    [{ ...answered, request: "put", found: "2" }, "ready: not written: k is 2"],
    [{ ...answered, request: "get", value: "1" }, "ready: k = 1"],
    [{ ...answered, request: "get", value: null }, "ready: no k"],
    [{ ...answered, request: "put", found: null }, "ready: not written: no k"],
    [{ ...seen, value: "1" }, "ready: k = 1"],
    [{ ...seen, value: null }, "ready: no k"],
    [{ kind: "lockLost", client, key: "k" }, "danger: lost lock “k”"],
    [{ kind: "clientPaused", client }, "none: frozen"],
    [{ kind: "clientResumed", client }, "ready: awake"],
    [{ kind: "clientKilled", client }, "none: crashed"],
  ];
  for (const [input, expected] of cases) {
    const span = requestSpan(buildEvent(input));
    assert.equal(`${span?.client} ${span?.appearance}: ${span?.caption}`, `app ${expected}`);
  }
});

test("a duration changes its unit at one second, two minutes and two hours", () => {
  assert.deepEqual(
    [-5, 1000, 119_900, 120_000, 7_199_000, 7_200_000, 10_799_000].map(formatDuration),
    ["0.00 s", "1.0 s", "119.9 s", "2 min 0 s", "119 min 59 s", "2 h 0 min", "2 h 59 min"],
  );
  assert.deepEqual(
    [-5, 3_599_999, 3_600_000].map((ms) => formatTime(ms, undefined)),
    ["0:00", "59:59", "1:00:00"],
  );
  assert.deepEqual(
    [0, 999_900, 1_000_000, -1_000_000].map((ms) => formatTime(ms, 0)),
    ["+0.0 s", "+999.9 s", "+16 min 40 s", "−16 min 40 s"],
  );
});

test("a ruler counts in minutes from steps of a minute on, and in hours from steps of an hour on", () => {
  assert.deepEqual(
    [59_999, 60_000, 3_599_999, 3_600_000].map((stepMs) => formatTick(3_600_000, stepMs)),
    ["+3600 s", "+60 min", "+60 min", "+1 h"],
  );
  assert.deepEqual(
    [formatTick(-1000, 1000), formatTick(29_999, 60_000), formatTick(30_000, 60_000)],
    ["−1 s", "0 min", "+1 min"],
  );
});

test("an operator's steps are actions, and a key that they remove did not expire", () => {
  const revoked = { kind: "adminAction", action: "revokeLease", owner: "lnd-1" } as const;
  assert.equal(lineOf(revoked), "> An operator revokes the lease of lnd-1");
  assert.equal(
    lineOf({ kind: "leaseExpired", node: "lnd-1", lease: "lnd-1", removedBy: "revokeLease" }),
    "! lnd-1's lease was revoked; etcd deleted its key",
  );
  assert.equal(lineOf({ kind: "etcdPaused" }), "> etcd is frozen");
  assert.equal(lineOf({ kind: "postgresStopped" }), "> Postgres is down");
  assert.equal(lineOf(etcdStops), "> etcd went down");
  assert.equal(lineOf(inject({ kind: "etcdDown" }), etcdStops), undefined);
});

test("Postgres's return is a step, and its first start is not", () => {
  const started = { kind: "postgresStarted", dsn: "postgres://" } as const;
  assert.equal(lineOf(started), undefined);
  assert.equal(lineOf(started, started, { kind: "postgresStopped" }), "> Postgres is back");
});
