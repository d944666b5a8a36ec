import type { Clock } from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster-core";
import { isPostgresListening } from "@leaderlab/lnd-node";

const intervalMs = 1000;

/**
 * Records on the timeline when an external Postgres stops or resumes accepting connections, as the
 * lab's own does. Resolves when `signal` aborts.
 */
export async function watchExternalPostgres(
  cluster: Cluster,
  realClock: Clock,
  signal: AbortSignal,
): Promise<void> {
  const { postgres: dsn, postgresStatus } = cluster.snapshot();
  if (dsn === null || postgresStatus !== "external") return;
  let wasListening = true;
  while (!signal.aborted) {
    // A DSN that cannot be parsed any more, as without its service file, says nothing about the server.
    const isListening: boolean = await isPostgresListening(dsn, realClock, signal).catch(
      () => wasListening,
    );
    if (isListening !== wasListening && !signal.aborted) {
      cluster.timeline.append(
        isListening ? { kind: "postgresStarted", dsn } : { kind: "postgresStopped" },
      );
    }
    wasListening = isListening;
    await realClock.sleep(intervalMs, signal).catch(() => {});
  }
}
