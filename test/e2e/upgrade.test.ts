import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const root = new URL("../../", import.meta.url);

/** Lists the payments of a node of its own, then pays the peer over the route that lnd 0.21 removed. */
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

test("leaderlab upgrade prints the report in docs/upgrade.md, including nodes that the program starts", () => {
  const command = "apps/cli/bin/leaderlab.js upgrade --from 0.20 --to 0.21".split(" ");
  const variable = "--env=PAY_URL={rest-url}/v1/channels/transactions";
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...command, variable, "--", process.execPath, "--input-type=module", "-e", program],
    { cwd: fileURLToPath(root), encoding: "utf8", timeout: 120_000 },
  );
  assert.equal(status, 1, stderr);
  assert.match(stderr, /commit=v0\.20\..*commit=v0\.21\./s);
  const page = readFileSync(new URL("docs/upgrade.md", root), "utf8");
  assert.equal(stdout, /```text(.*?)```/s.exec(page)?.[1]);
});
