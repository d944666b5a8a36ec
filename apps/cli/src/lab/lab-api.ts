import type { IncomingMessage } from "node:http";
import { readBody } from "@leaderlab/files/streams";
import { splitLabId } from "@leaderlab/lab-core/folder";
import { CommandError } from "@leaderlab/options";
import { program } from "@leaderlab/text";
import { unsupportedExitCode } from "../command-line/usage-error.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";

const maxResponseBytes = 64 * 1024 * 1024;
/** The socket's idle timeout during a request, in milliseconds. */
const idleTimeoutMs = 300_000;
const maxRedirects = 5;

/** Where `up` serves its API by default. */
export const defaultApi = "http://127.0.0.1:5170";

/** The lab rejected a request or could not be reached. */
export class LabError extends CommandError {
  override readonly name = "LabError";
  /** The status of the response, if the lab rejected the request. */
  httpStatus?: number;
}

/** The HTTP statuses with which a lab refuses its input. A 409 means that the operation failed. */
const badInputStatuses: ReadonlySet<number> = new Set([400, 404, 413]);

/** A client for the HTTP API of a running lab. Every method rejects with a LabError. */
export class LabApi {
  readonly #base: string;
  readonly escapesText: boolean;

  /**
   * @param base The lab's URL, such as `http://127.0.0.1:5170`.
   * @param escapesText Whether to escape control characters in responses, for printing to a
   * terminal.
   */
  constructor(base: string, escapesText = false) {
    if (!/^https?:\/\//i.test(base) || !URL.canParse(base)) {
      throw new LabError("--api and LEADERLAB_API take a URL such as http://127.0.0.1:5170", 2);
    }
    this.#base = base.replace(/\/+$/, "");
    this.escapesText = escapesText;
  }

  /** The lab's URL, with a trailing slash and without its ID. */
  get url(): string {
    return splitLabId(`${this.#base}/`).url;
  }

  get<Reply>(path: string, signal?: AbortSignal): Promise<Reply> {
    return this.#request("GET", path, undefined, signal);
  }

  patch<Reply>(path: string, body: unknown): Promise<Reply> {
    return this.#request("PATCH", path, body);
  }

  post<Reply>(path: string, body?: unknown): Promise<Reply> {
    return this.#request("POST", path, body);
  }

  delete<Reply>(path: string): Promise<Reply> {
    return this.#request("DELETE", path);
  }

  async #request<Reply>(
    method: string,
    path: string,
    body?: unknown,
    signal?: AbortSignal,
  ): Promise<Reply> {
    const response = await this.#send(method, path, body, signal);
    const { statusCode: status = 0 } = response;
    const text = await readBody(response, maxResponseBytes).then(String, (error: Error) => {
      throw new LabError(`cannot read the response from ${this.#base}: ${error.message}`);
    });
    let reply: unknown;
    try {
      reply = JSON.parse(text);
    } catch {
      throw new LabError(`${this.#base} is not a lab's API: it returned HTTP ${status}`);
    }
    if (this.escapesText) reply = escapeStrings(reply);
    if (status >= 200 && status < 300) return reply as Reply;
    const { error, reason, code } = (reply ?? {}) as Readonly<Record<string, unknown>>;
    const message = typeof error === "string" ? error : `it returned HTTP ${status}`;
    const isRefusal = code === "LAB_UNSUPPORTED";
    const exitCode = isRefusal ? unsupportedExitCode : badInputStatuses.has(status) ? 2 : undefined;
    const details = reason !== undefined || isRefusal ? (reply as object) : undefined;
    throw Object.assign(new LabError(message, exitCode, details), { httpStatus: status });
  }

  async #send(
    method: string,
    path: string,
    body: unknown,
    signal?: AbortSignal,
  ): Promise<IncomingMessage> {
    try {
      let url = new URL(`${this.#base}/api/${path}`);
      for (let redirects = 0; ; redirects++) {
        const response = await sendJson(url, method, body, signal);
        const { statusCode = 0, headers } = response;
        // Only 307 and 308 ask for the same method and body again.
        const codes = method === "GET" ? [301, 302, 303, 307, 308] : [307, 308];
        const isRedirect = codes.includes(statusCode) && redirects < maxRedirects;
        if (!isRedirect || headers.location === undefined) return response;
        response.destroy();
        url = new URL(headers.location, url);
      }
    } catch (error) {
      if (error instanceof LabError) throw error;
      const { code, message } = error as NodeJS.ErrnoException;
      const reason = code ?? message;
      throw new LabError(
        `cannot reach a lab at ${this.#base} (${reason}); name yours with --dir or --api, or start one with \`${program} up --dir .lab\``,
      );
    }
  }
}

/**
 * Sends a request, and resolves once the response begins. It avoids `fetch`, because loading that
 * would double the CPU time of a command.
 */
function sendJson(
  url: URL,
  method: string,
  body: unknown,
  signal: AbortSignal | undefined,
): Promise<IncomingMessage> {
  const { request } =
    url.protocol === "https:"
      ? process.getBuiltinModule("node:https")
      : process.getBuiltinModule("node:http");
  const headers = body === undefined ? {} : { "Content-Type": "application/json" };
  return new Promise((resolve, reject) => {
    const options = { method, headers, signal, agent: false, timeout: idleTimeoutMs };
    const outgoing = request(url, options, resolve).on("error", reject);
    outgoing.on("timeout", () =>
      outgoing.destroy(
        new LabError(
          `${url.origin} sent nothing for ${idleTimeoutMs / 1000} s; check whether the lab is suspended`,
        ),
      ),
    );
    outgoing.end(body === undefined ? undefined : JSON.stringify(body));
  });
}
