// Runs the guides' gRPC sample apps against a lab, and compares their output with the guides.
import assert from "node:assert/strict";
import { copyFileSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";
import { pathToFileURL } from "node:url";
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

  async function payDuringFailover(shop: TestProcess): Promise<void> {
    const invoice = (await shop.line(/^Please pay/)).split(" ").at(-1) ?? "";
    await run("fail-at", "unpaid");
    await run("pay", invoice);
    assert.match(await run("points"), /^unpaid .*failed here/m);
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

  test("the sweep fails as the guide shows if wallet.mjs trusts its payment call", async (t) => {
    const read = (path: string) => readFileSync(join(root, path), "utf8");
    const [edit = ""] = /^const payment = .*/m.exec(read("docs/guides/failover.md")) ?? [];
    const wallet = read("examples/develop/wallet.mjs").replace(
      /const payment = .*?\n {6}}\);/s,
      edit,
    );
    writeFileSync(join(cwd, "wallet.mjs"), wallet);
    const entryPoint = JSON.stringify(pathToFileURL(join(root, "dist/index.js")));
    const sweep = read("examples/develop/wallet.test.js").replace('"leaderlab"', entryPoint);
    writeFileSync(join(cwd, "sweep.mjs"), sweep);
    const command = [process.execPath, "--test-reporter=tap", "sweep.mjs"] as const;
    await using app = new TestProcess(command, { cwd, signal: t.signal });
    for (const line of [/did not survive/, /App saw/, /Usual fix/, /To replay/])
      assertShown("failover.md", (await app.line(line)).trim());
    assert.equal((await app.ended).code, 1);
  });
});
