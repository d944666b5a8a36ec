import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { findRoute, listPrefixes, listServerNames } from "./find-route.ts";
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

test("any host name in a configuration may select lnd, except for addresses and files", () => {
  const text = `hdr(host) -i ln.example.com:443 # old.example.com
    hdr_beg(host) rest. hdr_end(host) .example.org server a 10.0.0.1:8080 crt /etc/a.pem`;
  assert.deepEqual(listServerNames(text), ["ln.example.com", "rest.test", "lnd.example.org"]);
});

test("the route is the host name, path and transport under which a node answers", async (t) => {
  const server = createServer(({ url, headers }, response) => {
    if (`${headers.host}${url}` === "b.test/ln/v1/getinfo")
      response.end(JSON.stringify({ alias: "lnd-1", color: labColor }));
    else response.writeHead(url === "/app/v1/getinfo" ? 200 : 404).end("{}");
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
  const find = (text: string) => findRoute("rest", [endpoint], text, { clock });
  assert.deepEqual(await find("/app /ln a.test b.test"), {
    endpoint: { ...endpoint, prefix: "/ln", serverName: "b.test" },
    failures: [],
  });
  assert.deepEqual(await find("/ln"), { endpoint, failures: ["404 {}", "404 {}"] });
  const misjudged = await findRoute("rest", [{ ...endpoint, isTls: true }], "/ln b.test", {
    clock,
  });
  assert.deepEqual(misjudged.endpoint, { ...endpoint, prefix: "/ln", serverName: "b.test" });
});
