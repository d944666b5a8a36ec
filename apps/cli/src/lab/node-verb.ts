import type { ClusterSnapshot } from "@leaderlab/cluster";
import { leadingMember } from "@leaderlab/cluster/state";
import { UsageError } from "../command-line/usage-error.ts";
import type { LabVerb } from "./lab-verb.ts";

/** A command that applies one action to one node, or to a member of etcd. */
export function nodeVerb(action: string, meaning: string): LabVerb {
  return {
    form: "NODE",
    about: meaning,
    flags: {},
    examples: ["lnd-1"],
    async run({ api, words }) {
      const [name, ...more] = words;
      if (name === undefined || more.length > 0)
        throw new UsageError("expected one node, such as lnd-1");
      const path = `nodes/${encodeURIComponent(name)}/${action}`;
      const { nodes, members, leader } = await api.post<ClusterSnapshot>(path);
      const member = members.find((candidate) => candidate.name === name);
      if (member !== undefined) return { json: member, text: memberLine(member, members) };
      const node = nodes.find((candidate) => candidate.name === name);
      const how = node?.isPaused === true ? "paused" : node?.status;
      const state = node?.state === null || node?.state === undefined ? "" : `, ${node.state}`;
      const leads = leader === null ? "no node leads" : `${leader} leads`;
      return { json: node, text: `${name} is ${how}${state}; ${leads}` };
    },
  };
}

type MemberSnapshot = ClusterSnapshot["members"][number];

function memberLine(member: MemberSnapshot, members: readonly MemberSnapshot[]): string {
  const { name, isRunning, isPaused } = member;
  const how = isPaused ? "paused" : isRunning ? "running" : "down";
  const leading = leadingMember(members)?.name;
  return `${name} is ${how}; ${leading === undefined ? "no member leads etcd" : `${leading} leads etcd`}`;
}
