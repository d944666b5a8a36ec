import { type Clock, withTimeout } from "@leaderlab/clock";
import { BodyTooLargeError, readBody } from "@leaderlab/files/streams";
import { quoteValue } from "@leaderlab/text";
import type { Counterparty } from "../counterparty.ts";
import { CounterpartyError, PaymentError } from "../errors.ts";
import { allowsHttp, isLocal, type Lnurl } from "./parse-lnurl.ts";

/** What a customer needs to use an LNURL. */
export interface LnurlDeps {
  /** The customer's wallet. In a command, it is in the lab's process. */
  readonly wallet: Pick<Counterparty, "pay" | "createInvoice" | "lookupInvoice">;
  /** A real clock, because the app runs in real time. */
  readonly clock: Clock;
  readonly signal?: AbortSignal | undefined;
}

/** A JSON object from the app. */
export type Reply = Readonly<Record<string, unknown>>;

/** How long the app may take to reply, or to pay a withdrawal. */
export const lnurlTimeoutMs = 30_000;
/** Leaves room for the image that metadata may contain. */
const maxReplyBytes = 1024 * 1024;
const maxRedirects = 5;
const certificateError = /CERT|SIGNATURE/;

/** Returns the error for an app that breaks the protocol. */
export const violation = (message: string) =>
  new PaymentError("lnurl_invalid", `a wallet refuses this LNURL: ${message}`);

/** Returns the error for a field of the app's reply. */
export const badField = (reply: Reply, name: string, expected: string) =>
  violation(`its ${name} is ${quoteValue(reply[name])}; your app must send ${expected}`);

/** The app behind an LNURL. Messages name only its host, because the rest of a URL is often a secret. */
export class LnurlService {
  readonly #url: URL;
  readonly #httpsUrl: URL | undefined;
  readonly #deps: LnurlDeps;

  constructor({ url, httpsUrl }: Lnurl, deps: LnurlDeps) {
    this.#url = url;
    this.#httpsUrl = httpsUrl;
    this.#deps = deps;
  }

  /** Requests the LNURL itself, and returns the app's terms. */
  async readTerms(tag: "payRequest" | "withdrawRequest"): Promise<Reply> {
    if (this.#url.searchParams.get("tag") === "login")
      throw new CounterpartyError("invalid", "this LNURL is for a login, which is not simulated");
    const terms = await this.#get("the LNURL", this.#check("URL", this.#url), this.#deps.signal);
    if (terms["tag"] === tag) return terms;
    if (terms["tag"] === "payRequest")
      throw new CounterpartyError("invalid", "this LNURL asks for a payment; use pay");
    if (terms["tag"] !== "withdrawRequest") throw badField(terms, "tag", `"${tag}"`);
    const message = "this LNURL offers a withdrawal; use redeem, or create-invoice --redeem";
    throw new CounterpartyError("invalid", message);
  }

  /** Validates the callback in the app's terms, and returns a function that requests it. */
  readCallback(terms: Reply) {
    const { callback } = terms;
    if (typeof callback !== "string" || !/^https?:\/\//i.test(callback) || !URL.canParse(callback))
      throw badField(terms, "callback", "an absolute URL");
    const base = this.#check("callback", new URL(callback));
    return (query: Record<string, string>, signal = this.#deps.signal): Promise<Reply> => {
      const url = new URL(base);
      // Appending leaves the app's own parameters encoded as they are.
      url.search += `${url.search && "&"}${new URLSearchParams(query)}`;
      return this.#get("the LNURL's callback", url, signal);
    };
  }

  /** Keeps a test from reaching production, and a public server from reaching this machine's network. */
  #check(role: string, url: URL): URL {
    if (isLocal(url) !== isLocal(this.#url)) {
      const message = `the LNURL is at ${this.#url.host}, but its ${role} leads to ${url.host}, which was not contacted; set your app's public URL to ${this.#url.origin}`;
      throw new PaymentError("lnurl_invalid", message);
    }
    if (url.username || url.password) throw violation(`its ${role} has a login; remove that`);
    if (url.protocol === "https:" || (url.protocol === "http:" && allowsHttp(url))) return url;
    throw violation(`its ${role} at ${url.host} must use https`);
  }

  async #get(what: string, url: URL, signal: AbortSignal | undefined): Promise<Reply> {
    const unreachable = (text: string) =>
      new PaymentError("lnurl_unreachable", `no reply from ${what} at ${url.host} ${text}`);
    const { status, body } = await withTimeout(
      this.#deps.clock,
      lnurlTimeoutMs,
      (limit) => (url === this.#url ? this.#downloadTerms(limit) : this.#download(url, limit)),
      { signal, createError: () => unreachable(`within ${lnurlTimeoutMs / 1000} s`) },
    ).catch((error: Error) => {
      if (error instanceof PaymentError || signal?.aborted) throw error;
      if (error instanceof BodyTooLargeError) throw violation("your app's reply exceeds 1 MiB");
      throw unreachable(explainNetworkError(error));
    });
    const reply = parseJson(body);
    if (typeof reply !== "object" || reply === null || Array.isArray(reply)) {
      const message = `${what} returned HTTP ${status} with ${quoteValue(body)}; your app must send a JSON object`;
      throw new PaymentError("lnurl_invalid", message);
    }
    // LUD-01 gives the HTTP status no meaning, but a framework's error page is no list of terms.
    const { status: verdict, reason, tag, pr } = reply as Reply;
    if (verdict === "ERROR")
      throw new PaymentError("lnurl_refused", `${what} refused the request: ${quoteValue(reason)}`);
    if (status < 400 || verdict === "OK" || (tag ?? pr) !== undefined) return reply as Reply;
    const message = `${what} returned HTTP ${status} with ${quoteValue(reply)}; to refuse, your app must send {"status":"ERROR","reason":"…"}`;
    throw new PaymentError("lnurl_invalid", message);
  }

  /** Tries HTTPS too if plain HTTP was a guess. A TLS server drops such a request, or answers 400. */
  async #downloadTerms(signal: AbortSignal) {
    const plain = this.#download(this.#url, signal);
    const mayNeedTls = await plain.then(
      ({ status, body }) => status === 400 && parseJson(body) === undefined,
      (error) => error instanceof TypeError,
    );
    if (this.#httpsUrl === undefined || !mayNeedTls) return plain;
    return this.#download(this.#httpsUrl, signal).catch((error: Error) => {
      if (error instanceof TypeError && !certificateError.test(readCause(error))) return plain;
      throw error;
    });
  }

  async #download(first: URL, signal: AbortSignal) {
    // A kept connection would fail the first request after the app has restarted.
    const headers = { accept: "application/json", connection: "close" };
    for (let url = first, count = 0; count <= maxRedirects; count++) {
      const { status, ...response } = await fetch(url, {
        headers,
        signal,
        redirect: "manual",
      }).then(async (reply) => ({
        status: reply.status,
        location: reply.headers.get("location"),
        body: String(await readBody(reply.body, maxReplyBytes)),
      }));
      if (status < 300 || status >= 400 || response.location === null)
        return { status, body: response.body };
      if (!URL.canParse(response.location, url.href))
        throw violation("your app redirected to a Location that is not a URL");
      url = this.#check("redirect", new URL(response.location, url));
    }
    throw violation(`your app redirected more than ${maxRedirects} times`);
  }
}

/** Returns undefined if `text` is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** `fetch` rejects with a TypeError, whose cause is the socket's error. */
function readCause(error: Error): string {
  const { code, message } = (error.cause ?? error) as NodeJS.ErrnoException;
  return String(code ?? message);
}

function explainNetworkError(error: Error): string {
  const cause = readCause(error);
  if (cause === "bad port") return "(browsers and Node block this port); use another one";
  if (certificateError.test(cause))
    return `(${cause}); name your app's certificate in NODE_EXTRA_CA_CERTS`;
  if (cause.startsWith("ERR_SSL"))
    return `(${cause}); if your app serves plain HTTP, its URLs must begin with http://`;
  return `(${cause}); check that your app is running there`;
}
