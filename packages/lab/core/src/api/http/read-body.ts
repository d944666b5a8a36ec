import { promisify } from "node:util";
import { parseJson } from "@leaderlab/options";
import express, { type Request, type Response } from "express";
import { invalid } from "../../messages/refusals.ts";

/** The fields of a JSON body or a query string, before they are validated. */
export type Fields = Readonly<Record<string, unknown>>;

/**
 * Reads a body of any Content-Type, because `curl -d` and `fetch` don't label JSON as such. A
 * browser sends those types across sites without a preflight, so `rejectCrossSite` must run first.
 * `limit` is in Express's notation. Its default fits an invoice, which has up to 7,089 characters.
 */
export async function readText(
  request: Request,
  response: Response,
  limit = "16kb",
): Promise<string> {
  await promisify(express.text({ limit, type: () => true }))(request, response).catch((error) => {
    if (error.type === "entity.too.large")
      error.message = `the request exceeds the limit of ${error.limit} bytes; send less`;
    throw error;
  });
  return request.body ?? "";
}

/** Parses a body as a JSON object. An empty body has no fields. */
export function parseBody(text: string): Fields {
  // Go encodes a missing body as null, and PHP encodes an empty map as [].
  if (["", '""', "null", "[]"].includes(text.trim())) return {};
  let body: unknown;
  try {
    body = parseJson(text);
  } catch (error) {
    throw invalid(`the body is not valid JSON (${(error as Error).message}); send a JSON object`);
  }
  if (typeof body === "object" && !Array.isArray(body)) return body as Fields;
  throw invalid('the body must be a JSON object, as in {"field": "value"}');
}
