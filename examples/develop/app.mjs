// Creates an invoice through lnd's REST API, and waits until it is paid.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { request } from "node:https";
import { json } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";

const { LND_REST_URL, LND_CERT_PATH, LND_MACAROON_HEX } = process.env;
const options = { ca: readFileSync(LND_CERT_PATH), headers: { "Grpc-Metadata-macaroon": LND_MACAROON_HEX } };

async function lnd(method, path, body) {
  const call = request(LND_REST_URL + path, { ...options, method }).end(JSON.stringify(body));
  const [response] = await once(call, "response");
  return json(response);
}

const balance = async () => (await lnd("GET", "/v1/balance/channels")).local_balance.sat;
console.log(`Balance: ${await balance()} sat`);

const invoice = await lnd("POST", "/v1/invoices", { value: 2100, memo: "coffee" });
console.log(`Please pay ${invoice.payment_request}`);

const hash = Buffer.from(invoice.r_hash, "base64").toString("hex");
while ((await lnd("GET", `/v1/invoice/${hash}`)).state !== "SETTLED") await setTimeout(200);
console.log(`Paid. Balance: ${await balance()} sat`);
