// Runs the guides' gRPC sample apps against a lab, and compares their output with the guides.
import assert from "node:assert/strict";
import { copyFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { TestProcess } from "../harness/child-process.ts";
import { assertShown } from "../harness/guide-output.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { freePortFlags } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

describe("the sample apps", { ...needs(parts.lndClients), timeout: 300_000 }, () => {
  const folder = temporaryFolder();
  const cwd = folder.path;
  let lab: TestProcess;

  before(async () => {
    symlinkSync(join(root, ".cache/test-runners/node_modules"), join(cwd, "node_modules"));
    const cluster = ["--nodes=2", "--ttl=60s", "--proxy-ports=0,0,0"];
    lab = leaderlab(["up", "--dir=.lab", ...cluster, ...freePortFlags], { cwd });
    await lab.line(/Ctrl-C stops everything/);
  });
  after(async () => {
    await lab?.kill();
    folder[Symbol.dispose]();
  });

  async function run(...args: readonly string[]): Promise<string> {
    await using command = leaderlab([...args, "--dir=.lab"], { cwd });
    assert.equal((await command.ended).code, 0, command.output);
    return command.output;
  }

  function startApp(signal: AbortSignal, name: string, ...args: readonly string[]): TestProcess {
    copyFileSync(join(root, "examples/develop", name), join(cwd, name));
    return new TestProcess([process.execPath, "--env-file=.lab/.env", name, ...args], {
      cwd,
      signal,
    });
  }

  test("pay.mjs reports a failed payment, and then pays the invoice", async (t) => {
    const invoice = await run("create-invoice", "5000");
    await run("fail-next-payment", "no_route");
    await using failing = startApp(t.signal, "pay.mjs", invoice);
    assertShown("development.md", await failing.line(/^Failed/));
    assert.equal((await failing.ended).code, 1);
    await using paying = startApp(t.signal, "pay.mjs", invoice);
    assertShown("development.md", await paying.line(/^Paid/));
    assertShown("development.md", await run("lookup-invoice", invoice));
  });

  async function payDuringFailover(shop: TestProcess): Promise<void> {
    const invoice = (await shop.line(/^Please pay/)).split(" ").at(-1) ?? "";
    await run("fail-at", "unpaid");
    await run("pay", invoice);
    assert.match(await run("points"), /^unpaid .*injected here/m);
  }

  test("orders.mjs --catch-up ships an order that was paid while it had no stream", async (t) => {
    await using shop = startApp(t.signal, "orders.mjs", "--catch-up");
    await payDuringFailover(shop);
    assertShown("failover.md", await shop.line(/^Shipped/));
    assert.match(shop.output, /The stream ended.*\nShipped/);
    await run("status", "--strict");
  });

  test("orders.mjs misses that payment without --catch-up", async (t) => {
    await using shop = startApp(t.signal, "orders.mjs");
    await payDuringFailover(shop);
    await using status = leaderlab(["status", "--strict", "--dir=.lab"], { cwd });
    assertShown("failover.md", await status.line(/never told/));
    assert.equal((await status.ended).code, 1);
  });
});
