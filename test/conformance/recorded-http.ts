import { readFileSync } from "node:fs";

/** An HTTP request and the response of a real etcd 3.6.16. See test/data/README.md. */
export interface RecordedHttp {
  /** The arguments that were passed to curl. */
  readonly words: string;
  readonly method: string;
  /** The path, including the query string. */
  readonly path: string;
  readonly body: string | undefined;
  readonly status: number;
  /** Headers by lowercase name. */
  readonly headers: Readonly<Record<string, string>>;
  /** The response body, with `#` in place of the parts that vary between runs. */
  readonly reply: string;
}

/** The recordings, by topic. */
const recordings = {
  "the gateway and the endpoints": "etcd-3.6-http-replies.txt",
  "the endpoints with all their parameters": "etcd-3.6-endpoint-replies.txt",
} as const;

/** The name of a recording. Each recording comes from one server. */
export type HttpRecording = keyof typeof recordings;

export const httpRecordings = Object.keys(recordings) as readonly HttpRecording[];

/** Reads a recording's exchanges in order. Each depends on the writes before it. */
export function readHttpReplies(recording: HttpRecording): readonly RecordedHttp[] {
  const file = new URL(`../data/${recordings[recording]}`, import.meta.url);
  const parts = readFileSync(file, "utf8").split(/^== /m).slice(1);
  return parts.map(parseExchange);
}

function parseExchange(text: string): RecordedHttp {
  const [words = "", statusLine = ""] = text.split("\n");
  const rest = text.slice(words.length + statusLine.length + 2);
  const end = rest.indexOf("\n\n");
  const [, verb, path = "", body] = /^(?:-X (\S+) )?(\S+)(?: -d (.*))?$/.exec(words) ?? [];
  const headers = rest
    .slice(0, end)
    .split("\n")
    .map((line) => /^(.*?): (.*)$/.exec(line) ?? [])
    .map(([, name = "", value = ""]) => [name.toLowerCase(), value]);
  return {
    words,
    method: verb ?? (body === undefined ? "GET" : "POST"),
    path,
    body,
    status: Number(statusLine.split(" ")[1]),
    headers: Object.fromEntries(headers),
    // A newline separates curl's output from the next heading.
    reply: rest.slice(end + 2).replace(/\n$/, ""),
  };
}
