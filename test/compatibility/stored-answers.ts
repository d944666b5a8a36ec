import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { createRealClock } from "@leaderlab/clock/real";
import type { NodeInfo } from "@leaderlab/lab-core/folder";

/** A node's REST API. Its replies are compared with stored JSON, so they have no types. */
export class RestClient {
  readonly #url: string;
  readonly #ca: Buffer;
  readonly #macaroon: string;

  constructor({
    restUrl,
    certPath,
    macaroonPath,
  }: Pick<NodeInfo, "restUrl" | "certPath" | "macaroonPath">) {
    this.#url = restUrl;
    this.#ca = readFileSync(certPath);
    this.#macaroon = readFileSync(macaroonPath, "hex");
  }

  /** Makes a GET request, or a POST if there is a body. Rejects with lnd's error message. */
  async call(path: string, body?: object) {
    return parseReply(await text(await this.#send(path, body)));
  }

  /** Returns the first `count` messages of a stream, and closes it. */
  async take(path: string, count: number) {
    const response = await this.#send(path);
    const messages = [];
    for await (const line of createInterface({ input: response })) {
      messages.push(parseReply(line));
      if (messages.length === count) break;
    }
    response.on("error", () => {}).destroy();
    return messages;
  }

  #send(path: string, body?: object): Promise<IncomingMessage> {
    const options = {
      method: body ? "POST" : "GET",
      headers: { "grpc-metadata-macaroon": this.#macaroon },
      ca: this.#ca,
      agent: false,
      signal: AbortSignal.timeout(30_000),
    };
    return new Promise((resolve, reject) => {
      request(this.#url + path, options, resolve)
        .on("error", reject)
        .end(JSON.stringify(body));
    });
  }
}

function parseReply(json: string) {
  const { result, error, ...reply } = JSON.parse(json);
  if (error ?? reply.code) throw new Error((error ?? reply).message);
  return result ?? reply;
}

/** The requests whose replies are stored in a lab's archive, each under the key `NODE NAME`. */
export const storedRequests: Readonly<Record<string, readonly [path: string, body?: object]>> = {
  ListInvoices: ["/v1/invoices?num_max_invoices=10000"],
  ListPayments: ["/v1/payments?include_incomplete=true&max_payments=10000"],
  "ListInvoices, a reversed page": [
    "/v1/invoices?reversed=true&index_offset=200&num_max_invoices=7",
  ],
  "ListPayments, a reversed page": [
    "/v1/payments?reversed=true&index_offset=1003&max_payments=7&count_total_payments=true",
  ],
  PendingChannels: ["/v1/channels/pending"],
  ChannelBalance: ["/v1/balance/channels"],
  WalletBalance: ["/v1/balance/blockchain"],
  GetTransactions: ["/v1/transactions"],
  ListLeases: ["/v2/wallet/utxos/leases", {}],
  ForwardingHistory: ["/v1/switch", { start_time: "1", end_time: "4000000000" }],
};

type JsonObject = Readonly<Record<string, unknown>>;

/**
 * Prepares a reply for comparison with a stored one, by dropping the fields that were added since.
 * All entries of lists and maps stay. An invoice that was stored open and has expired counts as open.
 */
export function dropNewFields(reply: unknown, stored: unknown): unknown {
  if (Array.isArray(reply) && Array.isArray(stored))
    return reply.map((element, index) => dropNewFields(element, stored[index]));
  if (!isObject(reply) || !isObject(stored)) return reply;
  const fields = Object.entries(reply)
    .filter(([key]) => key in stored || isMapKey(key))
    .map(([key, value]) => [key, dropNewFields(value, stored[key])]);
  const hasExpired = reply["state"] === "CANCELED" && isOverdue(stored);
  return { ...Object.fromEntries(fields), ...(hasExpired && { state: "OPEN" }) };
}

function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** lnd's maps are keyed by a custom record's type or by an AMP set ID. */
function isMapKey(key: string): boolean {
  return /^(\d+|[0-9a-f]{64})$/.test(key);
}

function isOverdue({ state, creation_date, expiry }: JsonObject): boolean {
  return (
    state === "OPEN" && Number(creation_date) + Number(expiry) <= createRealClock().unixNow() / 1000
  );
}
