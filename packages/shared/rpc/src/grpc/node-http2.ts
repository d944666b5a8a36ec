import {
  type IncomingHttpHeaders,
  performServerHandshake,
  type ServerHttp2Stream,
} from "node:http2";
import type { TLSSocket } from "node:tls";
import type { Clock, Timer } from "@leaderlab/clock";

/** Options for `openNodeHttp2`. */
export interface NodeHttp2Options {
  readonly clock: Pick<Clock, "setTimer">;
  /** The flow-control window of each stream and of the connection. */
  readonly windowBytes: number;
  readonly maxConcurrentStreams?: number;
}

/** Receives a connection's streams. */
export interface NodeHttp2Listener {
  onStream(
    stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
    rawHeaders: readonly string[],
  ): void;
  onClose(): void;
}

/** The arguments of Node's `stream` event: stream, headers, flags, raw headers. */
type StreamEventArgs = [ServerHttp2Stream, IncomingHttpHeaders, number, readonly string[]];

/** Node's memory limit per connection. It includes responses buffered for a slow client. */
const sessionMemoryMb = 1024;
const maxHeaders = 1000;
/** How long a client may still start calls after sending GOAWAY. */
const goAwayGraceMs = 1000;

/**
 * Serves a connection with Node's HTTP/2 server, which supports everything that browsers and curl
 * use.
 */
export function openNodeHttp2(
  transport: TLSSocket,
  { clock, windowBytes, maxConcurrentStreams }: NodeHttp2Options,
  listener: NodeHttp2Listener,
) {
  const session = performServerHandshake(transport, {
    settings: {
      initialWindowSize: windowBytes,
      maxHeaderListSize: windowBytes,
      ...(maxConcurrentStreams !== undefined && { maxConcurrentStreams }),
    },
    maxSessionMemory: sessionMemoryMb,
    maxHeaderListPairs: maxHeaders,
  });
  let closeTimer: Timer | undefined;
  session.once("close", () => {
    closeTimer?.cancel();
    listener.onClose();
  });
  session.on("error", () => {});
  // Node's client can send GOAWAY ahead of calls it has already queued. Node's server would then
  // close the session and reject those calls, so delay the close.
  session.once("goaway", () => {
    const close = session.close.bind(session);
    session.close = () => {
      session.close = close;
      closeTimer = clock.setTimer(goAwayGraceMs, () => close());
    };
  });
  session.setLocalWindowSize(windowBytes);
  session.on("stream", (...[stream, headers, , rawHeaders]: StreamEventArgs) =>
    listener.onStream(stream, headers, rawHeaders),
  );
  return { drain: () => session.close(), destroy: () => session.destroy() };
}
