import type { RequestListener } from "node:http";
import type { Socket } from "node:net";
import type { Accept, CreateInterceptor } from "@leaderlab/rpc";

/**
 * Makes a member look to its clients as if it had received SIGSTOP. While it is frozen, connections
 * stay open, but no requests are read and no responses are sent.
 */
export class Freezer {
  readonly #sockets = new Set<Socket>();
  #freezeState:
    | { readonly unfrozen: Promise<void>; readonly resolveUnfrozen: () => void }
    | undefined;

  get isFrozen(): boolean {
    return this.#freezeState !== undefined;
  }

  freeze(): void {
    if (this.#freezeState !== undefined) return;
    let resolveUnfrozen = () => {};
    const unfrozen = new Promise<void>((resolve) => {
      resolveUnfrozen = resolve;
    });
    this.#freezeState = { unfrozen, resolveUnfrozen };
    for (const socket of this.#sockets) socket.pause();
  }

  unfreeze(): void {
    const freezeState = this.#freezeState;
    this.#freezeState = undefined;
    if (freezeState === undefined) return;
    for (const socket of this.#sockets) socket.resume();
    freezeState.resolveUnfrozen();
  }

  /** Suspends in-flight calls while frozen. */
  readonly interceptor: CreateInterceptor = () => {
    const pass = () => this.#freezeState?.unfrozen.then(() => "pass" as const) ?? "pass";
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
      if (this.#freezeState !== undefined) {
        void this.#freezeState.unfrozen.then(() => this.wrapAccept(accept, protocol)(socket));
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
      if (this.#freezeState === undefined) handler(request, response);
      else void this.#freezeState.unfrozen.then(() => this.wrapHandler(handler)(request, response));
    };
  }
}
