import type { OwnMember } from "../runtimes/cluster-runtime.ts";

/** A process of the lab that can be ended, frozen and started again: a node, or a member of etcd. */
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

/** A member of etcd as such a process. */
export function processOfMember(member: OwnMember): ClusterProcess {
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
