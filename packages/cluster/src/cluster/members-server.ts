import type { ManagedEtcd, ManagedMember } from "../runtimes/cluster-runtime.ts";
import type { Server } from "./cluster-process.ts";

/** Treats a multi-member etcd as one server, whose signals go to every member. */
export function createMembersServer(etcd: ManagedEtcd): Server {
  const members = () => etcd.members ?? [];
  const each = async (act: (member: ManagedMember) => unknown) =>
    void (await Promise.all(members().map(act)));
  const kill = () => each((member) => member.kill());
  return {
    name: "etcd",
    get isRunning() {
      return members().some(({ isRunning }) => isRunning);
    },
    get isPaused() {
      return members().some(({ isPaused }) => isPaused);
    },
    kill,
    stop: () => each((member) => member.stop()),
    start: () => each((member) => member.start()),
    pause: () => each((member) => member.isRunning && member.pause()),
    resume: () => each((member) => member.isPaused && member.resume()),
    ...(etcd.wipe && { wipe: () => kill().then(() => etcd.wipe?.()) }),
  };
}
