import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import { call } from "../conformance/stream-ends/end-streams.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { freePortFlags } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const { AddInvoice, LookupInvoice } = lnd.lightning.methods;

test("status names the invoice that an app missed in a failover, and no other", {
  timeout: 240_000,
}, async (t) => {
  using folder = temporaryFolder();
  const dir = `--dir=${folder.path}`;
  const expectExit = async (code: number, ...args: string[]) => {
    await using command = leaderlab([...args, dir]);
    assert.equal((await command.ended).code, code, command.output);
    return command.output.trim();
  };
  const run = (...args: string[]) => expectExit(0, ...args);
  const flags = ["--nodes=3", "--ttl=2", "--proxy-ports=0,0,0", ...freePortFlags];
  // lnd 0.22 refuses the memo below, which has a control character.
  await using up = leaderlab(["up", "--json", dir, "--lnd-version=0.21", ...flags]);
  const { apiUrl } = JSON.parse(await up.line(/"kind":"ready"/));
  const readMissed = async () => (await fetch(`${apiUrl}api/missed-events`)).json();
  const { nodes, proxy } = JSON.parse(readFileSync(join(folder.path, "lab.json"), "utf8"));
  const cert = readFileSync(nodes[0].certPath);
  const app = {
    grpc: proxy.grpcHost,
    rest: "",
    cert,
    macaroon: readFileSync(nodes[0].macaroonPath, "hex"),
  };
  assert.equal(await run("calls"), "no calls yet", "the proxy is not an app");
  assert.match(await expectExit(2, "status", "--strict"), /^Inconclusive: there was no change/m);
  assert.match(await expectExit(2, "withhold-replies", "lnd", "Pay"), /such as SendPaymentV2/);

  const order = await call(app, AddInvoice, { value: 18_000, memo: "Order\u001b 1043" });
  await run("pay", JSON.parse(await run("lncli", "addinvoice", "--amt=5")).payment_request);
  await run("pay", await run("create-invoice", "5", "--payee=lnd"));
  await run("kill", "lnd-1");
  await run("pay", order.payment_request, "--wait");
  await run("lncli", "--node=lnd-2", "listinvoices");
  const verdict = JSON.parse(await expectExit(1, "status", "--strict", "--json"));
  const missed = await readMissed();
  assert.deepEqual([verdict.status, verdict.missedEvents], ["fail", missed]);
  assert.deepEqual(
    (await run("status"))
      .replace(/\d\d:\d\d:\d\d/, "T")
      .split("\n\n")
      .at(-1)
      ?.split("\n"),
    [
      '✗ Your app was never told that invoice "Order\\x1b 1043" (18,000 sat) was paid.',
      "  It was paid at T, while no stream was open for it. No lookup or list has returned it since.",
    ],
  );

  await run("withhold-replies", "lnd", "LookupInvoice");
  const withheld = assert.rejects(call(app, LookupInvoice, { r_hash: order.r_hash }));
  while (!/OPEN/.test(await run("calls", "LookupInvoice"))) t.signal.throwIfAborted();
  await run("withhold-replies", "lnd", "none");
  assert.deepEqual(await readMissed(), missed);

  await call(app, LookupInvoice, { r_hash: order.r_hash });
  assert.deepEqual(await readMissed(), []);
  assert.match(
    await run("status", "--strict"),
    /^✓ Judged 1 change .* missed none of those\.\n {2}Not judged: 2 invoices or payments .*\n.*own books/m,
  );

  await run("down");
  await withheld;
  assert.match(await expectExit(2, "status", "--strict"), /is stopped/);
  await using unreachable = leaderlab(["status", "--strict", `--api=${apiUrl}`]);
  assert.equal((await unreachable.ended).code, 2);
});
