import type { Clock } from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster";
import type { Response } from "express";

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

/** Sends `timeline` and `snapshot` server-sent events until the response closes. */
export function streamEvents(cluster: Cluster, clock: Clock, response: Response): void {
  response.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-store" });
  const send = (event: string, content: unknown) => {
    if (response.writableLength > maxBurstBytes) response.destroy();
    if (response.destroyed || response.writableEnded) return;
    response.write(`event: ${event}\ndata: ${JSON.stringify(content)}\n\n`);
  };
  let pendingSnapshot: NodeJS.Immediate | undefined;
  const sendSnapshot = () => {
    pendingSnapshot = undefined;
    send("snapshot", cluster.snapshot());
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
    send("snapshot", cluster.snapshot());
    timer.reset(refreshMs);
  });
  response.on("close", () => {
    timer.cancel();
    clearImmediate(pendingSnapshot);
    unsubscribeTimeline();
    unsubscribeChanges();
  });
}
