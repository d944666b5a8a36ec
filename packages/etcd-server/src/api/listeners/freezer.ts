import type { RequestListener } from "node:http";
import type { Socket } from "node:net";
import type { Accept, CreateInterceptor } from "@leaderlab/rpc";

/**
 * Holds a member's clients while its process is frozen: nothing that they send is read, nothing is answered, and their
 * connections stay open. Mirrors: SIGSTOP.
 */
export class Freezer {
  readonly #sockets = new Set<Socket>();
  #frozen: { readonly until: Promise<void>; readonly end: () => void } | undefined;

  get isFrozen(): boolean {
    return this.#frozen !== undefined;
  }

  freeze(): void {
    if (this.#frozen !== undefined) return;
    let end = () => {};
    const until = new Promise<void>((resolve) => {
      end = resolve;
    });
    this.#frozen = { until, end };
    for (const socket of this.#sockets) socket.pause();
  }

  thaw(): void {
    const frozen = this.#frozen;
    this.#frozen = undefined;
    if (frozen === undefined) return;
    for (const socket of this.#sockets) socket.resume();
    frozen.end();
  }

  /** Calls that are under way. */
  readonly interceptor: CreateInterceptor = () => {
    const pass = () => this.#frozen?.until.then(() => "pass" as const) ?? "pass";
    return { request: pass, response: pass };
  };

  /** New connections. Those of gRPC also stop being read, so that pings go unanswered. */
  accepting(accept: Accept, protocol: "grpc" | "http"): Accept {
    return (socket) => {
      if (this.#frozen !== undefined) {
        void this.#frozen.until.then(() => this.accepting(accept, protocol)(socket));
        return;
      }
      if (protocol === "grpc") {
        this.#sockets.add(socket);
        socket.once("close", () => this.#sockets.delete(socket));
      }
      accept(socket);
    };
  }

  /** HTTP requests on connections that are open. */
  answering(answer: RequestListener): RequestListener {
    return (request, response) => {
      if (this.#frozen === undefined) answer(request, response);
      else void this.#frozen.until.then(() => this.answering(answer)(request, response));
    };
  }
}
