import assert from "node:assert/strict";
import { test } from "node:test";
import { nginx } from "@leaderlab/check-proxies";
import { applyEdits } from "../../fix/apply-edits.ts";

function readPool(location: string, shared = "") {
  const text = `http { ${shared} upstream lnd { server a:10009; server b:10009; }
    server { listen 443; ${location} } }`;
  const source = { file: "nginx.conf", text };
  const [pool = assert.fail()] = nginx.read(source).pools;
  return { pool, fix: () => applyEdits(source, pool.streamSizeLimit?.fix?.edits ?? []) };
}

const pass = "grpc_pass grpcs://lnd;";

test("a fix leaves a setting that other sites inherit", () => {
  const text = readPool(`location / { ${pass} }`, "client_max_body_size 10m;").fix();
  assert.match(text, /^http \{ client_max_body_size 10m;.*lnd; client_max_body_size 0; \}/s);
});

test("a fix adds its setting once, and outside any `if`", () => {
  const text = readPool(`location / { if ($a) { ${pass} } if ($b) { ${pass} } }`).fix();
  assert.match(text, /lnd; \} client_max_body_size 0; if \(\$b\) \{ grpc_pass \S+ \} \} \}/);
});

test("a size of 0 or of a gigabyte does not limit a stream", () => {
  const isLimited = (size: string) =>
    readPool(`location / { ${pass} client_max_body_size ${size}; }`).pool.streamSizeLimit !==
    undefined;
  assert.deepEqual(["0", "0m", "10G", "2048m", "100m", "1024"].filter(isLimited), ["100m", "1024"]);
});

test("buffering is left to the run if any location turns it off", () => {
  const unary = "location = /v1/getinfo { proxy_pass https://lnd; }";
  const streams = "location / { proxy_pass https://lnd; proxy_buffering off; }";
  assert.notEqual(readPool(unary).pool.responseBuffer, undefined);
  assert.equal(readPool(unary + streams).pool.responseBuffer, undefined);
});
