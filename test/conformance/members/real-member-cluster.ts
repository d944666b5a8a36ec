import { createRealClock } from "@leaderlab/clock/real";
import { temporaryFolder } from "../../harness/temporary-folder.ts";
import { HeldLink } from "./held-link.ts";
import type { MemberCluster, MemberSettings } from "./member-cluster.ts";
import { RealMember, type RealMemberOptions } from "./real-member.ts";
import { socketOwner } from "./socket-owner.ts";

/**
 * Starts a three-member cluster of real etcd processes, which are killed when the signal aborts.
 */
export async function startRealMembers(
  program: string,
  signal: AbortSignal,
  settings: MemberSettings,
): Promise<MemberCluster> {
  const clock = createRealClock();
  const folder = temporaryFolder();
  const links = new Map<string, HeldLink>();
  const link = (one: number, other: number) => {
    const name = [one, other].toSorted().join();
    const known = links.get(name) ?? new HeldLink(clock);
    links.set(name, known);
    return known;
  };
  const all: RealMember[] = [];
  const linkOf: RealMemberOptions["linkOf"] = (to, remotePort) => {
    const owner = socketOwner(
      remotePort,
      all.flatMap(({ pid }) => pid ?? []),
    );
    const from = owner === undefined ? undefined : all.find(({ pid }) => pid === owner);
    return from && link(from.number, to);
  };
  const plan = async () => {
    const number = all.length + 1;
    const member = await RealMember.plan({
      program,
      number,
      folder: folder.path,
      clock,
      linkOf,
      signal,
      settings,
    });
    all.push(member);
    return member;
  };
  const members = [await plan(), await plan(), await plan()];
  for (const member of members) member.join(members, "new");
  await Promise.all(members.map((member) => member.start()));
  return {
    clock,
    members,
    link,
    spare: async (replaced = []) => {
      const spare = await plan();
      spare.join(
        all.filter((member) => !replaced.includes(member)),
        "existing",
      );
      return spare;
    },
    [Symbol.asyncDispose]: async () => {
      await Promise.all(all.map((member) => member[Symbol.asyncDispose]()));
      folder[Symbol.dispose]();
    },
  };
}
