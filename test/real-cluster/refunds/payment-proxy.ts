import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer, request, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import type { LndPeer } from "../lnd-peer.ts";

/** A request that the proxy has received, and has not yet passed on. */
export interface HeldCall {
  /** Sends the request to lnd. Resolves when lnd has answered, or its connection has broken. */
  forward(options?: { readonly losesReply: boolean }): Promise<void>;
  /** Breaks the wallet's connection, and with it lnd's, if the request has been forwarded. */
  cut(): void;
}

/** Returns the status or the error in a reply, without hashes and times. */
function summarize(reply: Buffer): string {
  const { result, error, message } = JSON.parse(String(reply) || "{}");
  const text: string = result?.status ?? error?.message ?? message ?? "no answer";
  return text.replace(/\. Valid until.*/, "");
}

/** A proxy in front of lnd's REST port, which can hold a payment call. It uses lnd's certificate. */
export class PaymentProxy implements AsyncDisposable {
  /** lnd's answer to each payment call, in the order in which the wallet made them. */
  readonly answers: string[] = [];
  readonly #lnd: LndPeer;
  readonly #cert: Buffer;
  readonly #server: Server;
  #onCall: ((call: HeldCall) => void) | undefined;

  constructor(lnd: LndPeer) {
    this.#lnd = lnd;
    this.#cert = readFileSync(join(lnd.lndDir, "tls.cert"));
    const tls = { cert: this.#cert, key: readFileSync(join(lnd.lndDir, "tls.key")) };
    this.#server = createServer(tls, (incoming, response) => {
      this.#handle(incoming, response).catch(() => response.destroy());
    });
  }

  /** Starts to listen, and returns the URL. */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return `https://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Holds the next payment call, and forgets the answers so far. */
  holdNextCall(): Promise<HeldCall> {
    this.answers.length = 0;
    return new Promise((resolve) => {
      this.#onCall = resolve;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.close().closeAllConnections();
  }

  async #handle(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const { url: path, method, headers } = incoming;
    const body = await buffer(incoming);
    const index = path === "/v2/router/send" ? this.answers.push("no answer") - 1 : undefined;
    const cut = () => void response.destroy();
    const forward = async ({ losesReply } = { losesReply: false }) => {
      const target = { host: "127.0.0.1", port: this.#lnd.restPort, ca: this.#cert };
      const upstream = request({ ...target, path, method, headers }).on("error", () => {});
      // A request that is forwarded after its caller has gone is delayed, so lnd's connection stays open.
      if (!response.destroyed) response.once("close", () => upstream.destroy());
      const [reply] = await once(upstream.end(body), "response");
      const content = await buffer(reply);
      if (index !== undefined) this.answers[index] = summarize(content);
      if (!losesReply) response.writeHead(reply.statusCode).end(content);
    };
    const call: HeldCall = { forward: (options) => forward(options).catch(cut), cut };
    if (index === undefined || this.#onCall === undefined) return call.forward();
    this.#onCall(call);
    this.#onCall = undefined;
  }
}
