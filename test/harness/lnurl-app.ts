import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { Connection } from "@leaderlab/lab-core";
import { bech32 } from "@scure/base";
import { callRest } from "./lab-app.ts";

const metadata = JSON.stringify([
  ["text/plain", "Tea"],
  ["text/identifier", "shop@localhost"],
]);

/** How the app departs from a correct one. */
export interface LnurlQuirks {
  /** Replaces fields of the first reply. */
  readonly terms?: object;
  /** Replaces fields of the `AddInvoice` request. */
  readonly invoice?: object;
  /** Replaces the callback's reply. */
  readonly reply?: object;
  /** Whether it leaves a withdrawal unpaid. */
  readonly skipsPayment?: boolean;
  /** Answers every request in place of the app. */
  readonly respond?: (response: ServerResponse) => void;
}

/** Starts an app on loopback with a Lightning address, an LNURL-pay and an LNURL-withdraw. */
export async function startLnurlApp(node: Connection, quirks: LnurlQuirks = {}) {
  const requests: URL[] = [];
  async function answer({ pathname, searchParams }: URL): Promise<object> {
    if (pathname === "/invoice") {
      const description_hash = createHash("sha256").update(metadata).digest("base64");
      const body = { value_msat: searchParams.get("amount"), description_hash, ...quirks.invoice };
      const { payment_request } = await callRest(node, "/v1/invoices", body);
      return quirks.reply ?? { pr: payment_request, routes: [] };
    }
    if (pathname === "/payout") {
      const limits = { timeout_seconds: 60, fee_limit_sat: 10, no_inflight_updates: true };
      const body = { payment_request: searchParams.get("pr"), ...limits };
      if (!quirks.skipsPayment) await callRest(node, "/v2/router/send", body);
      return quirks.reply ?? { status: "OK" };
    }
    if (pathname === "/withdraw") {
      const range = { minWithdrawable: 1000, maxWithdrawable: 50_000 };
      const terms = { callback: `${origin}/payout`, k1: "a b", defaultDescription: "Refund" };
      return { tag: "withdrawRequest", ...range, ...terms, ...quirks.terms };
    }
    const terms = { callback: `${origin}/invoice?id=7`, minSendable: 1000, maxSendable: 50_000 };
    return { tag: "payRequest", metadata, ...terms, ...quirks.terms };
  }
  const server = createServer((request, response) => {
    const url = new URL(request.url ?? "", origin);
    requests.push(url);
    if (quirks.respond) return quirks.respond(response);
    answer(url).then(
      (reply) => response.end(JSON.stringify(reply)),
      () => response.destroy(),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const origin = `http://127.0.0.1:${port}`;
  const encode = (path: string) =>
    bech32.encode("lnurl", bech32.toWords(Buffer.from(origin + path)), false);
  return {
    port,
    requests,
    address: `shop@127.0.0.1:${port}`,
    pay: encode("/pay"),
    withdraw: encode("/withdraw"),
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
