import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { missingFields, readStored } from "../compatibility/older-versions.ts";

const root = new URL("../../", import.meta.url);

/**
 * Lists payments on a node that the program starts, then pays the peer over a REST route that lnd
 * 0.21 removed.
 */
const program = `
  import { startLnd } from "./dist/lnd.js";
  const { env } = process;
  env.NODE_TLS_REJECT_UNAUTHORIZED = "0";
  async function call(url, macaroon, body) {
    const headers = { "Grpc-Metadata-macaroon": macaroon };
    return (await fetch(url, { headers, method: body && "POST", body: JSON.stringify(body) })).json();
  }
  const own = await startLnd();
  console.log((await call(own.restUrl + "/v1/getinfo", own.macaroon)).version);
  await call(own.restUrl + "/v1/payments", own.macaroon);
  await own.stop();
  const invoice = await call(env.LND_PEER_REST_URL + "/v1/invoices", env.LND_PEER_MACAROON_HEX, { value: 5 });
  const paid = await call(env.PAY_URL, env.LND_MACAROON_HEX, { payment_request: invoice.payment_request });
  process.exit(paid.payment_error === "" ? 0 : 1);
`;

test("leaderlab upgrade prints the report in docs/guides/upgrade.md, including nodes that the program starts", () => {
  const command = "apps/cli/bin/leaderlab.js upgrade --from 0.20 --to 0.21".split(" ");
  const variable = "--env=PAY_URL={rest-url}/v1/channels/transactions";
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...command, variable, "--", process.execPath, "--input-type=module", "-e", program],
    { cwd: fileURLToPath(root), encoding: "utf8", timeout: 120_000 },
  );
  assert.equal(status, 1, stderr);
  assert.match(stderr, /commit=v0\.20\..*commit=v0\.21\./s);
  const page = readFileSync(new URL("docs/guides/upgrade.md", root), "utf8");
  const [start = "", end = ""] =
    /```text(.*?)```/s.exec(page)?.[1]?.split("  …\n") ?? assert.fail();
  assert.equal(stdout.slice(0, start.length), start);
  assert.equal(stdout.slice(-end.length), end);
});

/** Runs `leaderlab upgrade --json` on a script that can call `get(path, macaroon)`. */
function upgrade(script: string) {
  const source = `
    const { env } = process;
    env.NODE_TLS_REJECT_UNAUTHORIZED = "0";
    const get = (path, macaroon = env.LND_MACAROON_HEX, url = env.LND_REST_URL) =>
      fetch(url + path, { headers: { "Grpc-Metadata-macaroon": macaroon } }).then((reply) => reply.text());
    ${script}`;
  const command = "apps/cli/bin/leaderlab.js upgrade --from 0.20 --to 0.21 --json".split(" ");
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...command, "--", process.execPath, "--input-type=module", "-e", source],
    { cwd: fileURLToPath(root), encoding: "utf8", timeout: 120_000 },
  );
  assert.notEqual(stdout, "", stderr);
  return { status, report: JSON.parse(stdout) };
}

test("the JSON report has the outcome of each call, and every field that 425fbad printed", () => {
  const { status, report } = upgrade(`
    await get("/v1/getinfo");
    await get("/v1/payments", "00");
    await get("/v1/payments");
    const headers = { "Grpc-Metadata-macaroon": env.LND_MACAROON_HEX };
    await fetch(env.LND_REST_URL + "/v1/onionmessage", { method: "POST", headers, body: "{}" });
    const reply = await fetch(env.LND_REST_URL + "/v1/channels/transactions", { method: "POST", headers, body: "{}" });
    process.exit(reply.status === 404 ? 1 : 0);`);
  assert.deepEqual([status, report.version, report.verdict], [1, 1, "breaks"]);
  assert.deepEqual(report.to.methods, [
    { name: "lnrpc.Lightning.GetInfo", calls: 1, succeeded: 1, failed: 0, notSimulated: 0 },
    { name: "lnrpc.Lightning.ListPayments", calls: 2, succeeded: 1, failed: 1, notSimulated: 0 },
    {
      name: "lnrpc.Lightning.SendOnionMessage",
      calls: 1,
      succeeded: 0,
      failed: 0,
      notSimulated: 1,
    },
    {
      name: "lnrpc.Lightning.SendPaymentSync",
      calls: 1,
      succeeded: 0,
      failed: 1,
      notSimulated: 0,
      replacement: "routerrpc.Router.SendPaymentV2",
    },
  ]);
  for (const version of ["425fbad", "21be8df7"] as const) {
    const stored = JSON.parse(readStored(version, "reports/upgrade.json"));
    assert.deepEqual(missingFields(stored, report), [], version);
  }
});

test("calls that set up a network, and calls to a node of another version, are not evidence", () => {
  const { status, report } = upgrade(`
    const { startLnd, startNetwork } = await import("./dist/lnd.js");
    const [network, pinned] = await Promise.all([startNetwork(), startLnd({ lndVersion: "0.19" })]);
    await get("/v1/getinfo", pinned.macaroon, pinned.restUrl);
    await Promise.all([network.stop(), pinned.stop()]);`);
  const { passed, calls, otherVersionCalls } = report.to;
  assert.deepEqual(
    [status, report.reason, passed, calls, otherVersionCalls],
    [2, "noCalls", true, 0, 1],
  );
});

test("a corrupt usage report makes the result inconclusive", () => {
  const { status, report } = upgrade(`
    const { mkdirSync, writeFileSync } = await import("node:fs");
    await get("/v1/getinfo");
    mkdirSync(env.LEADERLAB_LND_USAGE + "/node-1");
    writeFileSync(env.LEADERLAB_LND_USAGE + "/node-1/usage.json", "null");`);
  assert.deepEqual([status, report.reason], [2, "unreadableUsage"]);
});
