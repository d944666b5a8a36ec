import assert from "node:assert/strict";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { after, before, describe, test } from "node:test";
import type { Lab } from "../running/lab.ts";
import { startLab } from "../start-lab.ts";
import { describeApi } from "./openapi/describe-api.ts";

const encodings = [
  { "content-type": "application/json" },
  {},
  { "content-type": "application/x-www-form-urlencoded" },
  { "content-type": "text/plain; charset=ISO-8859-1" },
  { "transfer-encoding": "chunked" },
] as const;

/** Sends a request such as `GET /health`. Unlike `fetch`, it adds no type, and any method may have a body. */
async function send(url: string, route: string, body = "", headers: object = encodings[0]) {
  const [method, path] = route.split(" ");
  const length = "transfer-encoding" in headers ? {} : { "content-length": body.length };
  const outgoing = request(url, { method, path, headers: { ...headers, ...length } }).end(body);
  const [response] = (await once(outgoing, "response")) as [IncomingMessage];
  if (response.headers["content-type"] !== "text/event-stream") {
    return `${response.statusCode} ${await text(response)}`;
  }
  response.destroy();
  return `${response.statusCode} stream`;
}

let lab: Lab;
before(async () => {
  lab = await startLab({ nodes: 2, ttl: "10m" });
});
after(() => lab.stop());

const routes = Object.entries(describeApi().paths).flatMap(([path, operations]) =>
  Object.entries(operations).map(([method]) => {
    const template = `${method.toUpperCase()} ${path}`;
    const route = template.replace("{action}", "start").replace(/\{\w+\}/, "lnd-1");
    return { template, route };
  }),
);

for (const { template, route } of routes) {
  test(`${template} refuses a body that it cannot use, however it is sent`, async () => {
    for (const headers of encodings) {
      for (const [body, refusal] of [
        ["blocks=6", /^400 .*not valid JSON/],
        ["[6]", /^400 .*must be a JSON object/],
        ["6", /^400 .*must be a JSON object/],
      ] as const) {
        const expected = route === "PUT /api/etcd/dump" ? /^400 .*line 1/ : refusal;
        assert.match(await send(lab.apiUrl, route, body, headers), expected);
      }
      const foreign = { ...headers, origin: "http://example.com" };
      assert.match(await send(lab.apiUrl, route, "{}", foreign), /^403 /);
    }
  });
}

describe("a lab's API", () => {
  const ask = (route: string, body?: object) => send(lab.apiUrl, route, JSON.stringify(body));
  const order = { from: "lnd", to: "alice", capacity: 100_000 };

  test("reads a JSON body, whatever its Content-Type", async () => {
    for (const headers of encodings) {
      const height = Number(lab.status().height);
      await send(lab.apiUrl, "POST /api/chain/mine", '{"blocks":6}', headers);
      assert.equal(lab.status().height, height + 6);
    }
  });

  test("accepts an empty body in every spelling, and one that repeats the path", async () => {
    for (const body of ["", "\n", "{}", "null", "[]", '""']) {
      for (const route of ["GET /api/time", "DELETE /api/faults", "POST /api/peers/alice/start"]) {
        assert.match(await send(lab.apiUrl, route, body), /^200 /);
      }
    }
    assert.match(await ask("POST /api/peers/alice/start", { name: "alice" }), /^200 /);
  });

  test("refuses a misspelled, misplaced or invalid field, and mines nothing", async () => {
    const { height } = lab.status();
    for (const [route, body, message] of [
      ["POST /api/channels", { ...order, push: 5 }, /did you mean pushed/],
      ["POST /api/channels", { ...order, pushed: -1 }, /pushed is -1; expected a whole number/],
      ["POST /api/chain/mine", { count: 6 }, /unknown field count; expected blocks, address/],
      ["POST /api/chain/mine", { blocks: null }, /blocks is null/],
      ["POST /api/chain/mine?blocks=6", {}, /blocks belongs in the JSON body/],
      ["POST /api/invoices", { memo: "tea", note: 1 }, /unknown field note/],
      ["POST /api/channels", { ...order, push_sat: 5 }, /push_sat \(did you mean pushed/],
      ["POST /api/chain/mine", { blocks: 1, note: 1 }, /unknown field note/],
      ["POST /api/peers/alice/start", { note: 1 }, /unknown field note; expected none/],
      ["DELETE /api/peers/alice?forse=true", {}, /forse \(did you mean force/],
      ["DELETE /api/peers/alice?force=false", { force: true }, /force differs/],
      ["POST /api/invoices/pay", {}, /"reason":"invalid_invoice"/],
      ["POST /api/payments", { invoice: 5 }, /"reason":"invalid_invoice"/],
    ] as const) {
      const reply = await ask(route, body);
      assert.match(reply, /^400 /);
      assert.match(reply, message);
    }
    assert.equal(lab.status().height, height);
  });

  test("reads the parameters of a DELETE from its body too", async () => {
    const { channelPoint } = await lab.openChannel(order);
    const reply = await ask(`DELETE /api/channels/${channelPoint}`, { force: true });
    assert.match(reply, /^200 .*"isForced":true/);
  });

  test("names an unknown path as it was typed, and where the routes are listed", async () => {
    for (const route of [
      "GET /api/Nothing%20here",
      "GET //api/chain/mine",
      "POST /chain/mine",
      "POST /api/etcd/keys",
      "POST /api/nodes/alice/explode",
    ]) {
      const reply = await ask(`${route}?a=1`, { key: "a" });
      assert.match(reply, new RegExp(`^404 .*there is no ${route};.* /openapi.json`));
    }
  });
});
