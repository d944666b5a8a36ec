import type { Clock } from "@leaderlab/clock";
import type { Response } from "express";
import { shareDryRuns } from "./share-dry-runs.ts";
import { type SnapshotSources, takeSnapshot } from "./take-snapshot.ts";

interface StreamDeps extends SnapshotSources {
  readonly clock: Clock;
}

/** How often to send a snapshot when nothing changes, so that lease countdowns stay current. */
const refreshMs = 500;
/**
 * A client whose write buffer exceeds this size at a periodic snapshot is disconnected. Browsers
 * reconnect automatically.
 */
const maxBacklogBytes = 1024 * 1024;
/** A client whose write buffer exceeds this size is disconnected immediately. */
const maxBurstBytes = 16 * 1024 * 1024;
/** The number of past events that a new client receives. */
const maxReplayedEvents = 2000;
/** The maximum number of concurrent event streams. */
const maxEventStreams = 100;

/** The open event streams of one server. */
export interface EventStreams {
  /** Streams events to a client, or replies with 503 if there are too many. */
  open(response: Response, measuresService: boolean): void;
  close(): void;
}

export function createEventStreams(deps: StreamDeps): EventStreams {
  const streams = new Set<Response>();
  const dryRuns = shareDryRuns(deps.cluster, deps.clock);
  return {
    open(response, measuresService) {
      if (streams.size >= maxEventStreams) {
        const error = "too many clients are connected to the event stream; close one and retry";
        response.status(503).json({ error });
        return;
      }
      streamEvents(deps, response);
      streams.add(response);
      response.on("close", () => streams.delete(response));
      if (measuresService) response.on("close", dryRuns.retain());
    },
    close() {
      dryRuns.close();
      for (const stream of streams) stream.end();
    },
  };
}

/** Sends `timeline` and `snapshot` server-sent events until the response closes. */
export function streamEvents(deps: StreamDeps, response: Response): void {
  const { cluster, clock } = deps;
  response.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-store" });
  const send = (event: string, content: unknown) => {
    if (response.writableLength > maxBurstBytes) response.destroy();
    if (response.destroyed || response.writableEnded) return;
    response.write(`event: ${event}\ndata: ${JSON.stringify(content)}\n\n`);
  };
  let pendingSnapshot: NodeJS.Immediate | undefined;
  const sendSnapshot = () => {
    pendingSnapshot = undefined;
    send("snapshot", takeSnapshot(deps));
  };
  for (const event of cluster.timeline.events.slice(-maxReplayedEvents)) send("timeline", event);
  sendSnapshot();
  const unsubscribeTimeline = cluster.timeline.onEvent((event) => send("timeline", event));
  // A burst of changes results in one snapshot.
  const unsubscribeChanges = cluster.onChange(() => {
    pendingSnapshot ??= setImmediate(sendSnapshot);
  });
  const timer = clock.setTimer(refreshMs, () => {
    if (response.writableLength > maxBacklogBytes) response.destroy();
    send("snapshot", takeSnapshot(deps));
    timer.reset(refreshMs);
  });
  response.on("close", () => {
    timer.cancel();
    clearImmediate(pendingSnapshot);
    unsubscribeTimeline();
    unsubscribeChanges();
  });
}
