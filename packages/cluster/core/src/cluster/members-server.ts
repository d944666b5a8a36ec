import type { ManagedEtcd, ManagedMember } from "../runtimes/cluster-runtime.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { Server } from "./cluster-process.ts";

/**
 * Treats a multi-member etcd as one server, whose signals go to every member. When all members have
 * been wiped one by one, it records that etcd as a whole was.
 */
export function createMembersServer(etcd: ManagedEtcd, timeline: Timeline): Server {
  const members = () => etcd.members ?? [];
  const each = async (act: (member: ManagedMember) => unknown) =>
    void (await Promise.all(members().map(act)));
  const kill = () => each((member) => member.kill());
  const wipedMembers = new Set<string>();
  timeline.onEvent((event) => {
    if (event.kind === "memberStarted") wipedMembers.delete(event.member);
    if (event.kind !== "wiped" || !members().some(({ name }) => name === event.process)) return;
    wipedMembers.add(event.process);
    if (wipedMembers.size === members().length) timeline.append({ kind: "wiped", process: "etcd" });
  });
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
