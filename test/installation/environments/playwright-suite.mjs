// Tests for the shared labs of examples/playwright.
import { expect, test } from "@playwright/test";

async function post(request, path, data) {
  const response = await request.post(new URL(path, process.env.LEADERLAB_API).href, { data });
  await expect(response).toBeOK();
}

test.describe(() => {
  test.use({ ignoreHTTPSErrors: true });

  test("globalSetup", async ({ request }) => {
    const { LND_REST_URL, LND_MACAROON_HEX, LND_PUBKEY } = process.env;
    const headers = { "Grpc-Metadata-macaroon": LND_MACAROON_HEX };
    await post(request, "/api/nodes/lnd/kill");
    await expect(async () => {
      const response = await request.get(`${LND_REST_URL}/v1/getinfo`, { headers });
      expect(await response.json()).toMatchObject({ identity_pubkey: LND_PUBKEY });
    }).toPass();
  });
});

test("webServer", async ({ page, request }) => {
  await page.goto("/");
  const invoice = await page.getByRole("code").innerText();
  await post(request, "/api/invoices/pay", { invoice });
  await post(request, "/api/nodes/lnd/kill");
  await expect(async () => {
    await page.reload();
    expect(await page.getByRole("heading").allInnerTexts()).toEqual(["SETTLED"]);
  }).toPass();
});
