import { request as httpRequest } from "node:http";
import type { Plain, PlainValue } from "./plain-message.ts";

/** A request as sent on the wire. */
export interface RawRequest {
  readonly url: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** The number of response lines to read. Defaults to all. */
  readonly lines?: number | undefined;
  readonly signal: AbortSignal;
}

/** A raw HTTP response. */
export interface RawReply {
  readonly status: number;
  /** Headers by lowercase name, excluding those that vary by connection or time. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/**
 * Headers that vary by connection or time. The length varies too, as JSON whitespace differs
 * between builds.
 */
const ownHeaders = new Set([
  "connection",
  "content-length",
  "date",
  "keep-alive",
  "transfer-encoding",
]);

/** Sends an HTTP/1.1 request on a new connection. */
export function askRaw(options: RawRequest): Promise<RawReply> {
  const { url, method, headers, body, lines, signal } = options;
  return new Promise((resolve, reject) => {
    const outgoing = httpRequest(url, { method, headers, signal, agent: false });
    outgoing.on("error", reject);
    outgoing.on("response", (response) => {
      let text = "";
      const done = () => {
        resolve({ status: response.statusCode ?? 0, headers: flat(response.headers), body: text });
      };
      response.setEncoding("utf8").on("data", (chunk: string) => {
        text += chunk;
        if (lines === undefined || text.split("\n").length <= lines) return;
        done();
        outgoing.destroy();
      });
      response.on("end", done).on("error", reject);
    });
    outgoing.end(body);
  });
}

function flat(headers: NodeJS.Dict<string | string[]>): Record<string, string> {
  const kept = Object.entries(headers).filter(([name]) => !ownHeaders.has(name));
  return Object.fromEntries(kept.map(([name, value]) => [name, String(value)]).toSorted());
}

/**
 * Serializes a case's body. An object becomes JSON, and an array becomes newline-delimited JSON.
 */
export function bodyText(body: string | Plain | readonly Plain[] | undefined): string {
  if (body === undefined) return "";
  if (typeof body === "string") return body;
  return (Array.isArray(body) ? body : [body]).map((item) => JSON.stringify(item)).join("\n");
}

/** Parses the first `count` lines as JSON. Throws on an invalid line. */
export function jsonLines(text: string, count: number): PlainValue[] {
  return text
    .split("\n")
    .slice(0, count)
    .map((line) => JSON.parse(line));
}
