import type { ManagedMember } from "../runtimes/cluster-runtime.ts";

/** A process that can be killed, stopped, paused and restarted: an lnd node or an etcd member. */
export interface ClusterProcess {
  readonly name: string;
  /** Kills the process, like SIGKILL. */
  kill(): Promise<unknown>;
  /** Stops the process gracefully, like SIGTERM. */
  stop(): Promise<unknown>;
  start(): Promise<unknown>;
  restart(): Promise<unknown>;
  /** Pauses the process, like SIGSTOP. */
  pause(): Promise<unknown>;
  /** Resumes the process, like SIGCONT. */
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
