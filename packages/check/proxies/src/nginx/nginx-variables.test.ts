import assert from "node:assert/strict";
import { test } from "node:test";
import { lndPools } from "@leaderlab/check-model";
import { nginx } from "./nginx.ts";

const read = (text: string) => nginx.read({ file: "nginx.conf", text });
const listServers = (text: string) =>
  lndPools(read(text).pools).map(({ servers }) => servers.map(({ name }) => name).join());

test("a variable has the value that the innermost block around its pass sets", () => {
  const pass = "proxy_pass https://$to;";
  const text = `server { set $to lnd-a:8080;
      location /a { ${pass} }
      location /b { set $to lnd-b:8080; ${pass} }
      location /c { set $to ""; if ($c) { set $to lnd-c:8080; } ${pass} } }
    server { location / { set $to lnd-d:8080; ${pass} } }`;
  assert.deepEqual(listServers(text), ["lnd-a:8080", "lnd-b:8080", "lnd-c:8080", "lnd-d:8080"]);
});

test("another program that a map chooses beside lnd is not taken for lnd", () => {
  const text = `map $http_x_app $lnd { ui 10.0.0.9:8443; default 10.0.0.2:10009; }
    server { location / { proxy_pass https://$lnd; } }`;
  assert.deepEqual(listServers(text), ["10.0.0.2:10009"]);
  assert.match(read(text).notices[0]?.message ?? "", /gRPC needs HTTP\/2.*grpc_pass/);
});
