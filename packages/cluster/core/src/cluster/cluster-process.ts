import { FaultError } from "@leaderlab/cluster-faults";
import type { Timeline } from "../timeline/timeline.ts";

/** A process that can be signalled and restarted: an lnd node, etcd, an etcd member or Postgres. */
export interface ClusterProcess {
  readonly name: string;
  /** Kills the process, like SIGKILL. */
  kill(): Promise<unknown>;
  /** Begins a graceful shutdown, like SIGTERM, without waiting for the exit. */
  terminate(): Promise<unknown>;
  /** Stops the process gracefully, like SIGTERM, and waits for it to exit. */
  stop(): Promise<unknown>;
  start(): Promise<unknown>;
  restart(): Promise<unknown>;
  /** Pauses the process, like SIGSTOP. */
  pause(): Promise<unknown>;
  /** Resumes the process, like SIGCONT. */
  resume(): Promise<unknown>;
  /** Kills the process if it is running, and erases its data. */
  wipe(): Promise<unknown>;
}

/** etcd, one of its members, or Postgres. Unlike a node, it ignores actions that have no effect. */
export interface Server {
  readonly name: string;
  readonly isRunning: boolean;
  readonly isPaused: boolean;
  kill(): Promise<void>;
  stop(): Promise<void>;
  start(): Promise<void>;
  pause(): void | Promise<void>;
  resume(): void | Promise<void>;
  wipe?(): Promise<void>;
}

/** A server's `ClusterProcess`. */
export interface ServerProcess extends ClusterProcess, Pick<Server, "isRunning" | "isPaused"> {
  /** Whether `terminate` has been called since the last start. */
  readonly isTerminated: boolean;
}

/** Adapts a server to the `ClusterProcess` interface. */
export function toServerProcess(server: Server, timeline: Timeline): ServerProcess {
  const { name } = server;
  /** The shutdown that `terminate` began. The next start waits for it, and reports its failure. */
  let shutdown: Promise<void> | undefined;
  const start = async () => {
    if (shutdown !== undefined) await shutdown;
    shutdown = undefined;
    await server.start();
  };
  return {
    name,
    get isRunning() {
      return server.isRunning;
    },
    get isPaused() {
      return server.isPaused;
    },
    get isTerminated() {
      return shutdown !== undefined;
    },
    kill: () => server.kill(),
    async terminate() {
      shutdown = server.stop();
      shutdown.catch(() => {});
    },
    stop: () => server.stop(),
    start,
    async restart() {
      await server.stop();
      await start();
    },
    pause: async () => server.pause(),
    resume: async () => server.resume(),
    async wipe() {
      if (server.wipe === undefined) throw new FaultError(`${name} cannot be wiped here`);
      await server.wipe();
      timeline.append({ kind: "wiped", process: name });
    },
  };
}
