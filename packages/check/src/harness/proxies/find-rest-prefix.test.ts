import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { findRestPrefix, listPrefixes } from "./find-rest-prefix.ts";
import { labColor } from "./requests.ts";

test("any path in a configuration may be a prefix, except for files, URLs and comments", () => {
  const text = `path_beg /lightning/ # /old
    handle_path /ln/* location ~ ^/a/b/(?<api>v[12]/.*) path_beg /btc/v1/
    GET /v1/state crt /etc/ssl/lnd.pem https://lnd:8080/x`;
  assert.deepEqual(listPrefixes(text), ["/lightning", "/ln", "/a/b", "/btc"]);
  assert.deepEqual(listPrefixes("/api/v1/lnd/* /api/v2/x/v1/state"), [
    "/api",
    "/api/v1/lnd",
    "/api/v2/x",
  ]);
});

test("the prefix is the path under which a node answers", async (t) => {
  let otherStatus = 404;
  const server = createServer(({ url }, response) => {
    if (url === "/ln/v1/getinfo") response.end(JSON.stringify({ alias: "lnd-1", color: labColor }));
    else response.writeHead(url === "/app/v1/getinfo" ? 200 : otherStatus).end("{}");
  }).listen(0, "127.0.0.1");
  t.after(() => void server.close());
  await once(server, "listening");
  const endpoint = {
    host: "127.0.0.1",
    port: (server.address() as AddressInfo).port,
    isTls: false,
  };
  // Every reading of this clock is 6 s later, so a search ends after one round.
  let nowMs = 0;
  const clock = Object.assign(createRealClock(), { now: () => (nowMs += 6000) });
  const find = (text: string) => findRestPrefix(endpoint, { file: "f", text }, clock);
  assert.equal(await find("/app /ln"), "/ln");
  await assert.rejects(find("/other"), /^ProxyProblem: f: .* with "404 \{\}"/);
  otherStatus = 503;
  assert.equal(await find("/other"), "");
});
