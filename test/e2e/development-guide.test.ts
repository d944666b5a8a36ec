import assert from "node:assert/strict";
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { TestProcess } from "../harness/child-process.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { freePortFlags } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

const guide = readFileSync(join(root, "docs/guides/development.md"), "utf8");

/** Returns the arguments of the guide's first command line that matches. */
function findCommand(pattern: RegExp): readonly string[] {
  return (pattern.exec(guide)?.[1] ?? assert.fail(`the guide has no ${pattern}`)).split(" ");
}

test("the app of docs/guides/development.md gets paid, and has the same balance after kill -9", {
  timeout: 240_000,
}, async () => {
  using folder = temporaryFolder();
  const cwd = folder.path;
  const [example = ""] = findCommand(/^cp node_modules\/leaderlab\/(.*) \.$/m);
  copyFileSync(join(root, example), join(cwd, "app.mjs"));
  // The lab runs in the foreground, so that the test can kill it.
  const up = findCommand(/^npx --no leaderlab (up .*) --detach$/m);
  const startLab = async () => {
    const lab = leaderlab([...up, ...freePortFlags], { cwd });
    await lab.line(/Ctrl-C stops everything/);
    return lab;
  };
  const startApp = () =>
    new TestProcess([process.execPath, ...findCommand(/^node (.*)/m)], { cwd });
  await using lab = await startLab();
  await using app = startApp();
  const before = Number(/\d+/.exec(await app.line(/^Balance/)));
  const invoice = (await app.line(/^Please pay/)).split(" ").at(-1) ?? "";
  const pay = findCommand(/^npx --no leaderlab ([^#\n]*INVOICE[^#\n]*?) *(?:#|$)/m);
  // This keeps the command away from any other lab that has the default port.
  const { apiUrl } = JSON.parse(readFileSync(join(cwd, ".lab", "lab.json"), "utf8"));
  await using payer = leaderlab(
    pay.map((word) => word.replace("INVOICE", invoice)),
    { cwd, env: { LEADERLAB_API: apiUrl } },
  );
  assert.equal((await payer.ended).code, 0, payer.output);
  assert.equal(await app.line(/^Paid/), `Paid. Balance: ${before + 2100} sat`);
  assert.ok(guide.includes(`Paid. Balance: ${before + 2100} sat`), "the guide shows this balance");
  await lab.kill("SIGKILL");

  await using _reopened = await startLab();
  await using appAgain = startApp();
  assert.equal(await appAgain.line(/^Balance/), `Balance: ${before + 2100} sat`);
});
