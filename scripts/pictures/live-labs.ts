import { readFileSync } from "node:fs";
import { openPage } from "../../test/harness/browser.ts";
import { leaderlab } from "../../test/harness/leaderlab.ts";
import { rest } from "../../test/harness/lnd-peer.ts";
import { laptop } from "../../test/harness/looks.ts";
import { temporaryFolder } from "../../test/harness/temporary-folder.ts";

const freePorts = ["--port=0", "--rest-port=0", "--rpc-port=0", "--etcd-port=0"];

/** Takes a screenshot of the playground after its first failover. */
export async function photographPlayground(path: string): Promise<void> {
  await using up = leaderlab(["up", "--json", ...freePorts]);
  const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/));
  await using opened = await openPage(webUrl, {
    ...laptop,
    viewport: { width: 1366, height: 720 },
  });
  const { page } = opened;
  // The second tick is drawn once invoices have been measured for a while.
  await page.locator('.mark.good[d*="v10M"]').waitFor();
  await page.getByRole("button", { name: "Kill lnd-1" }).click();
  await page.getByText("default lease of").waitFor();
  // The line that marks the present leaves the timeline once that is full.
  await page.locator(".strip .cause").waitFor({ state: "detached" });
  await page.screenshot({ path });
}

/** Takes a screenshot of the Develop view, with a small network and an app that has added invoices. */
export async function photographDevelop(path: string): Promise<void> {
  using folder = temporaryFolder();
  const pairs =
    "lnd:alice lnd:bob lnd:carol alice:dave bob:dave bob:erin carol:erin dave:frank erin:frank";
  const channels = pairs
    .split(" ")
    .map((pair, index) => `--channel=${pair}=2000000,${(1 + (index % 4)) * 400_000}`);
  const network = ["--peers=alice,bob,carol,dave,erin,frank", ...channels];
  await using up = leaderlab([
    "up",
    "--json",
    "--dir",
    folder.path,
    "--no-bitcoind",
    ...freePorts,
    ...network,
  ]);
  const { webUrl, nodes } = JSON.parse(await up.line(/"kind":"ready"/));
  const at = { restPort: Number(nodes[0].restAddress.split(":").at(-1)), rpcPort: 0 };
  const macaroon = readFileSync(nodes[0].macaroonPath, "hex");
  for (const [index, value] of [2100, 18_000, 12_000, 25_000].entries()) {
    const body = { value, memo: `Order ${1041 + index}` };
    await rest(at, "/v1/invoices", { method: "POST", macaroon, body });
  }
  await using opened = await openPage(webUrl);
  const { page } = opened;
  await page.getByRole("button", { name: "Pay", exact: true }).last().click();
  await page.getByRole("cell", { name: /^Paid/ }).waitFor();
  await page.getByRole("row").first().scrollIntoViewIfNeeded();
  await page.screenshot({ path });
}
