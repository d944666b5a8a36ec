import type { RequestListener } from "node:http";
import type { Socket } from "node:net";
import type { Accept, CreateInterceptor } from "@leaderlab/rpc";

/**
 * Makes a member look to its clients as if it had received SIGSTOP. While it is frozen, connections
 * stay open, but no requests are read and no responses are sent.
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

  unfreeze(): void {
    const frozen = this.#frozen;
    this.#frozen = undefined;
    if (frozen === undefined) return;
    for (const socket of this.#sockets) socket.resume();
    frozen.end();
  }

  /** Suspends in-flight calls while frozen. */
  readonly interceptor: CreateInterceptor = () => {
    const pass = () => this.#frozen?.until.then(() => "pass" as const) ?? "pass";
    return { request: pass, response: pass };
  };

  /**
   * Defers new connections while frozen. gRPC sockets are also paused, so that pings go unanswered.
   */
  wrapAccept(accept: Accept, protocol: "grpc" | "http"): Accept {
    return (socket) => {
      // The socket may have closed while it was deferred. A handler would never see its `close`
      // event, so the handler's timers would keep the process alive.
      if (socket.destroyed) return;
      if (this.#frozen !== undefined) {
        void this.#frozen.until.then(() => this.wrapAccept(accept, protocol)(socket));
        return;
      }
      if (protocol === "grpc") {
        this.#sockets.add(socket);
        socket.once("close", () => this.#sockets.delete(socket));
      }
      accept(socket);
    };
  }

  /** Defers HTTP requests on existing connections while frozen. */
  wrapHandler(handler: RequestListener): RequestListener {
    return (request, response) => {
      if (this.#frozen === undefined) handler(request, response);
      else void this.#frozen.until.then(() => this.wrapHandler(handler)(request, response));
    };
  }
}
