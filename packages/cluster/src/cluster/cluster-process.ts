import type { ManagedMember } from "../runtimes/cluster-runtime.ts";

/** A process that can be killed, stopped, paused and restarted: an lnd node or an etcd member. */
export interface ClusterProcess {
  readonly name: string;
  /** Like `kill -9`. */
  kill(): Promise<unknown>;
  /** Like SIGTERM. */
  stop(): Promise<unknown>;
  start(): Promise<unknown>;
  restart(): Promise<unknown>;
  /** Like SIGSTOP. */
  pause(): Promise<unknown>;
  /** Like SIGCONT. */
  resume(): Promise<unknown>;
}

/** Adapts an etcd member to the `ClusterProcess` interface. */
export function toClusterProcess(member: ManagedMember): ClusterProcess {
  return {
    name: member.name,
    kill: () => member.kill(),
    stop: () => member.stop(),
    start: () => member.start(),
    async restart() {
      await member.stop();
      await member.start();
    },
    pause: async () => member.pause(),
    resume: async () => member.resume(),
  };
}
