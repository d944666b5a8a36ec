import assert from "node:assert/strict";
import { text } from "node:stream/consumers";
import { after, mock, test } from "node:test";
import { interceptRequests } from "../testing/fake-lab.ts";
import { runAt } from "../testing/fake-terminal.ts";

const status = { passed: ["lost:GetInfo"], armed: "unpaid", failedAt: null };
const bodies: string[] = [];
after(
  await interceptRequests(mock, async (request, response) => {
    bodies.push(await text(request));
    response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(status));
  }),
);

const run = (...args: string[]) => runAt(args, { env: { LEADERLAB_API: "http://lab/" } });

test("fail-at arms or disarms a point, with the fault that comes before it", async () => {
  for (const [args, body] of [
    [["unpaid"], { point: "unpaid", by: "kill" }],
    [["stop", "unpaid", "--outage=2s"], { point: "unpaid", by: "stop", outageMs: 2000 }],
    [["stall", "unpaid"], { point: "unpaid", by: "stall" }],
    [["reboot unpaid"], { point: "unpaid", by: "reboot" }],
    [["none"], {}],
  ] as const) {
    await run("fail-at", ...args);
    assert.deepEqual(bodies.splice(0), [JSON.stringify(body)]);
  }
});

test("fail-at refuses a missing point, an unknown fault and a second fault", async () => {
  for (const args of [[], ["stop"], ["crash", "unpaid"], ["stop", "kill", "unpaid"]])
    assert.deepEqual((await run("fail-at", ...args)).ending, { code: 2 }, args.join(" "));
});

test("points says whether the armed point was reached", async () => {
  assert.match((await run("points")).seen, /^lost:GetInfo\nunpaid is armed/);
});
