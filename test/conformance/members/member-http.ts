import assert from "node:assert/strict";
import type { Clock } from "@leaderlab/clock";
import { askRaw } from "../raw-http.ts";
import { checkTime, type Span } from "./expected.ts";
import type { Lateness } from "./lateness.ts";

/** An HTTP response and its timing. */
export interface HttpEnding {
  readonly status: number;
  readonly body: string;
  readonly tookMs: number;
  /** How much of the duration may be scheduling delay on a busy machine. */
  readonly lateMs: number;
}

/** The request timeout, which exceeds that of every etcd health check. */
const limitMs = 20_000;

/** Sends a GET request on a new connection. */
export async function getUrl(clock: Clock, lateness: Lateness, url: string): Promise<HttpEnding> {
  const startedAt = clock.now();
  const stop = new AbortController();
  const limit = clock.setTimer(limitMs, () => stop.abort());
  try {
    const { status, body } = await askRaw({
      url,
      method: "GET",
      headers: {},
      body: "",
      signal: stop.signal,
    });
    const tookMs = clock.now() - startedAt;
    return { status, body, tookMs, lateMs: lateness.since(startedAt) };
  } finally {
    limit.cancel();
  }
}

/** Expects a response with this status and body text. */
export const replied =
  (expected: number, text: string, span: Span) =>
  ({ status, body, tookMs, lateMs }: HttpEnding): void => {
    assert.equal(status, expected, body);
    assert.ok(body.includes(text), `${body} has no ${text}`);
    checkTime(tookMs, span, lateMs);
  };
