import { FaultError, type Undo } from "@leaderlab/cluster-faults";
import type { ManagedPostgres } from "../runtimes/managed-postgres.ts";
import { withoutPassword } from "../runtimes/node-flags.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { type Server, type ServerProcess, toServerProcess } from "./cluster-process.ts";
import { createSerializer } from "./create-serializer.ts";

/** Controls the cluster's Postgres. */
export interface PostgresProcess extends ServerProcess {
  lockTable(table: string): Promise<Undo>;
}

/** Whether the cluster's own Postgres answers, or that the nodes use one that it does not control. */
export type PostgresStatus = "running" | "paused" | "stopped" | "external";

/** Returns the status of the Postgres that the nodes use. `postgres` is the cluster's own. */
export function getPostgresStatus(postgres: ServerProcess | undefined): PostgresStatus {
  if (postgres === undefined) return "external";
  if (postgres.isPaused) return "paused";
  return postgres.isRunning ? "running" : "stopped";
}

/** Returns the error for an action on Postgres in a cluster that has none of its own. */
export function refusePostgres(isExternal: boolean): FaultError {
  return new FaultError(
    isExternal
      ? "this lab uses an external Postgres. Stop, start or partition it there."
      : 'this lab has no Postgres. Start it with --db postgres, or with `db: "postgres"` in a test.',
  );
}

/** Controls a running `postgres` and records its changes. Concurrent calls run one at a time. */
export function createPostgresProcess(
  postgres: ManagedPostgres,
  timeline: Timeline,
): PostgresProcess {
  const serialize = createSerializer();
  let isRunning = true;
  let isPaused = false;
  const resume = async () => {
    if (!isPaused) return;
    isPaused = false;
    timeline.append({ kind: "postgresResumed" });
    await postgres.resume();
  };
  const end = async (how: "kill" | "stop") => {
    if (!isRunning) return;
    if (how === "stop") await resume();
    isRunning = false;
    isPaused = false;
    timeline.append({ kind: "postgresStopped" });
    await postgres[how]();
  };
  const server: Server = {
    name: "postgres",
    get isRunning() {
      return isRunning;
    },
    get isPaused() {
      return isPaused;
    },
    kill: () => serialize(() => end("kill")),
    stop: () => serialize(() => end("stop")),
    start: () =>
      serialize(async () => {
        if (isRunning) return;
        await postgres.start();
        isRunning = true;
        timeline.append({ kind: "postgresStarted", dsn: withoutPassword(postgres.dsn) });
      }),
    pause: () =>
      serialize(async () => {
        if (!isRunning || isPaused) return;
        isPaused = true;
        await postgres.pause();
        timeline.append({ kind: "postgresPaused" });
      }),
    resume: () => serialize(resume),
    wipe: () =>
      serialize(async () => {
        await end("kill");
        await postgres.wipe();
      }),
  };
  return Object.assign(toServerProcess(server, timeline), {
    async lockTable(table: string) {
      if (isRunning && !isPaused) return postgres.lockTable(table);
      throw new FaultError("Postgres is stopped or paused, so no table can be locked");
    },
  });
}
