import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { text } from "node:stream/consumers";
import { withTimeout } from "@leaderlab/clock";
import { clock } from "./wait-for.ts";

export type Json = ReturnType<typeof JSON.parse>;

interface RequestOptions {
  /** Default: POST if there is a body, and otherwise GET. */
  readonly method?: string | undefined;
  readonly body?: object | undefined;
  readonly headers: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
}

const agent = new Agent({ keepAlive: true });

/** Calls a server on loopback, and returns its JSON reply, or undefined if there is none in time. */
export function requestJson(port: number, path: string, options: RequestOptions): Promise<Json> {
  const { body, headers, timeoutMs, method = body === undefined ? "GET" : "POST" } = options;
  const call = async (signal: AbortSignal) => {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const target = { host: "127.0.0.1", port, path, rejectUnauthorized: false, agent };
      request({ ...target, method, headers, signal }, resolve)
        .on("error", reject)
        .end(JSON.stringify(body));
    });
    return JSON.parse(await text(response));
  };
  return withTimeout(clock, timeoutMs, call).catch(() => undefined);
}
