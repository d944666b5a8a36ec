// Runs the guides' gRPC sample apps against a lab, and compares their output with the guides.
import assert from "node:assert/strict";
import { copyFileSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { TestProcess } from "../harness/child-process.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { freePortFlags } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

function assertShown(guide: string, output: string): void {
  const text = readFileSync(join(root, "docs/guides", guide), "utf8");
  assert.ok(output !== "" && text.includes(output), `${guide} does not show: ${output}`);
}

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

  test("orders.mjs --catch-up ships an order that was paid while it had no stream", async (t) => {
    await using shop = startApp(t.signal, "orders.mjs", "--catch-up");
    const invoice = (await shop.line(/^Please pay/)).split(" ").at(-1) ?? "";
    // The first lookup must be over, or it could ship the order without a reconnect.
    while (!/LookupInvoice\w* +OK/.test(await run("calls"))) t.signal.throwIfAborted();
    // Pausing the shop keeps it from reconnecting before the payment, however slow the machine is.
    process.kill(shop.pid, "SIGSTOP");
    await run("stop", "lnd-1");
    await run("pay", invoice, "--wait");
    process.kill(shop.pid, "SIGCONT");
    assertShown("failover.md", await shop.line(/^Shipped/));
    assert.match(shop.output, /The stream ended.*\nShipped/);
    assertShown(
      "failover.md",
      (await run("status", "--strict")).match(/ of your app.*\n.*/)?.[0] ?? "",
    );
  });
});
