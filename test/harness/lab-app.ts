import { request } from "node:https";
import { json } from "node:stream/consumers";
import type { Connection } from "@leaderlab/lab-core";

/** Calls a node over REST as an app does, on a new connection. With a body, it is a POST. */
export function callRest(
  node: Pick<Connection, "cert" | "macaroon" | "restUrl">,
  path: string,
  body?: object,
): Promise<ReturnType<typeof JSON.parse>> {
  const headers = { "grpc-metadata-macaroon": node.macaroon };
  const options = { ca: node.cert, agent: false, headers, method: body ? "POST" : "GET" };
  return new Promise((resolve, reject) => {
    request(node.restUrl + path, options, (response) => resolve(json(response)))
      .on("error", reject)
      .end(JSON.stringify(body));
  });
}

/** Creates an invoice, and returns its payment request. */
export async function addInvoice(node: Connection, value: number): Promise<string> {
  return (await callRest(node, "/v1/invoices", { value })).payment_request;
}

/** Returns the satoshis on a node's side of its channels. */
export async function readBalance(node: Connection): Promise<number> {
  return Number((await callRest(node, "/v1/balance/channels")).local_balance.sat);
}
