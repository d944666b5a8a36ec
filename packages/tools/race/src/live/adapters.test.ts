import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { RaceRecord } from "../schedule/race-record.ts";
import { type Row, toEvents } from "../testing/events.ts";
import { followOnTimeline } from "./follow-on-timeline.ts";
import { pollWork, probeHttp } from "./poll-work.ts";
import { startReportServer } from "./report-server.ts";

test("LAB_WORK records valid reports, and remembers the first invalid one", async (t) => {
  const clock = createVirtualClock();
  const record = new RaceRecord(clock);
  const server = await startReportServer(record, () => ({
    revision: 1,
    lockVersion: 0,
    usesLeases: false,
  }));
  t.after(() => server.close());
  const url = server.register("copy-1");
  const post = async (body: string, suffix = "", method = "POST") => {
    await clock.advance(100);
    return (await fetch(url + suffix, { method, body })).status;
  };
  const job = (length: number) => JSON.stringify({ job: "j".repeat(length), token: null });
  const valid = [
    await post("", "?job=1"),
    await post('{"token":"19","job":7}', "/x"),
    await post('{"token":19}'),
    await post('{"token":17}'),
    await post(job(256)),
    await post(" ".repeat(65_536)),
  ];
  assert.deepEqual([valid, record.rejectedReport], [[204, 204, 204, 409, 204, 204], undefined]);
  const invalid = [
    await post("", "", "PUT"),
    await post("", "0"),
    await post("{"),
    await post('{"token":"x"}'),
    await post(job(257)),
    await post(" ".repeat(65_537)),
  ];
  assert.deepEqual(
    [invalid, record.rejectedReport],
    [[405, 404, 400, 400, 400, 413], "report work with a POST"],
  );
  assert.deepEqual(
    record.events.map(
      (event) => event.kind === "seen" && `${event.copy} ${event.token} ${event.job?.[0]}`,
    ),
    [
      "undefined undefined",
      "19 7",
      "19 undefined",
      "17 undefined",
      "undefined j",
      "undefined undefined",
    ].map((fields) => `copy-1 ${fields}`),
  );
});

test("only a 200 from the copy itself means that it works", async (t) => {
  const server = createServer((request, response) =>
    response.writeHead(Number(request.url?.slice(1)), { location: "/200" }).end(),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  const probe = (status: number) => probeHttp(`http://127.0.0.1:${port}/${status}`, 60_000);
  assert.deepEqual(await Promise.all([200, 204, 307, 503].map(probe)), [true, false, false, false]);
});

test("polling records work and its end, and ignores failed probes", async () => {
  const clock = createVirtualClock();
  const record = new RaceRecord(clock);
  const answers = [false, true, undefined, false, false, true];
  const stop = new AbortController();
  const probe = async () => answers.shift() ?? Promise.reject(new Error("timeout"));
  const polling = pollWork("a", probe, { record, clock, signal: stop.signal });
  await clock.advance(550);
  stop.abort();
  await polling;
  assert.deepEqual(
    record.events,
    toEvents([
      [100, "a", "seen"],
      [300, "a", "rests"],
      [500, "a", "seen"],
    ]),
  );
});

test("the timeline shows a working copy as a serving node", async () => {
  const clock = createVirtualClock();
  const record = new RaceRecord(clock);
  const shown: string[] = [];
  const append = (event: object) => shown.push([clock.now(), ...Object.values(event)].join(" "));
  const copies = [
    { name: "a", lastExit: { code: 3 } },
    { name: "b", lastExit: { code: null } },
  ];
  followOnTimeline({ cluster: { timeline: { append } }, record, copies } as never, clock);
  const rows: Row[] = [
    [0, "a", "started"],
    [0, "a", "begins"],
    [1, "a", "frozen"],
    [2, "a", "woken"],
    [3, "a", "rests"],
    [4, "a", "seen"],
    [500, "a", "seen"],
    [2000, "b", "seen"],
    [2001, "b", "ended"],
    [2002, "a", "ended"],
    [2003, "b", "begins"],
  ];
  for (const event of toEvents(rows))
    clock.setTimer(event.atMs, () => record.add(event.copy, event));
  await clock.advance(5000);
  assert.deepEqual(shown, [
    "0 nodeStarted a",
    "0 state a SERVER_ACTIVE",
    "1 paused a",
    "2 resumed a",
    "3 state a WAITING_TO_START",
    "4 state a SERVER_ACTIVE",
    "1500 state a WAITING_TO_START",
    "2000 state b SERVER_ACTIVE",
    "2001 killed b",
    "2002 exited a 3",
    "2003 state b SERVER_ACTIVE",
  ]);
});
