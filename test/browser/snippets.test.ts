import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { openPage } from "../harness/browser.ts";
import { runToEnd } from "../harness/child-process.ts";
import { copyWithButton } from "../harness/clipboard.ts";
import { needs, parts } from "../harness/required-part.ts";
import { RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const runners = [
  ["curl", parts.curl, "app.sh", "sh app.sh"],
  ["Node.js", parts.bash, "app.mjs", `"${process.execPath}" --env-file=.env app.mjs`],
  ["Python", parts.anyPython, "app.py", "set -a; source .env; python3 app.py"],
  ["Go", parts.go, "app.go", "set -a; source .env; go run app.go"],
  ["lncli", parts.bash, "app.sh", "sh app.sh"],
] as const;

test("the Develop view's snippets", { ...needs(parts.chromium), timeout: 600_000 }, async (t) => {
  using folder = temporaryFolder();
  await using lab = await RunningLab.start(join(folder.path, "my lab"), "--bitcoind-port=0");
  const { grpcHost, restUrl } = lab.info.nodes[0] ?? assert.fail();
  await using browser = await openPage(lab.info.apiUrl);
  const { page } = browser;
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await t.test("the copied .env has all that the lab's has", async () => {
    const file = readFileSync(join(folder.path, "my lab", ".env"), "utf8");
    assert.equal(await copyWithButton(page, "Copy .env"), file.replace(/^#.*\n/, ""));
  });
  await button("Details").click();
  await button("read-only").click();
  await page.getByText("readonly.macaroon").first().waitFor();
  const env = await copyWithButton(page, "Copy .env");
  assert.ok(env.includes(`=${grpcHost}\n`) && env.includes(`=${restUrl}\n`), env);
  writeFileSync(join(folder.path, ".env"), env);

  const snippets = new Map<string, string>();
  for (const [language] of runners) {
    await button(language).click();
    await page.locator('[aria-label=Language] [aria-pressed="true"]').getByText(language).waitFor();
    snippets.set(language, await copyWithButton(page, "Copy snippet"));
  }
  for (const [language, part, file, command] of runners) {
    await t.test(`the ${language} snippet works with the copied .env`, needs(part), async () => {
      writeFileSync(join(folder.path, file), snippets.get(language) ?? "");
      const { code, output } = await runToEnd(["bash", "-c", command], { cwd: folder.path });
      assert.match(`${code} ${output}`, /^0 [\s\S]*"invoices":\s*\[/);
    });
  }
});
