import type { RequestListener } from "node:http";
import type { Socket } from "node:net";
import type { Accept, CreateInterceptor } from "@leaderlab/rpc";

/**
 * Makes a member look to its clients as if it had received SIGSTOP. While it is frozen, connections
 * stay open, but no requests are read and no responses are sent.
 */
export class Freezer {
  readonly #sockets = new Set<Socket>();
  #unfrozen: PromiseWithResolvers<void> | undefined;

  get isFrozen(): boolean {
    return this.#unfrozen !== undefined;
  }

  freeze(): void {
    if (this.#unfrozen !== undefined) return;
    this.#unfrozen = Promise.withResolvers();
    for (const socket of this.#sockets) socket.pause();
  }

  unfreeze(): void {
    const unfrozen = this.#unfrozen;
    this.#unfrozen = undefined;
    if (unfrozen === undefined) return;
    for (const socket of this.#sockets) socket.resume();
    unfrozen.resolve();
  }

  /** Suspends in-flight calls while frozen. */
  readonly interceptor: CreateInterceptor = () => {
    const pass = () => this.#unfrozen?.promise.then(() => "pass" as const) ?? "pass";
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
      if (this.#unfrozen !== undefined) {
        void this.#unfrozen.promise.then(() => this.wrapAccept(accept, protocol)(socket));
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
      if (this.#unfrozen === undefined) handler(request, response);
      else void this.#unfrozen.promise.then(() => this.wrapHandler(handler)(request, response));
    };
  }
}
