import type { ClusterSnapshot } from "@leaderlab/cluster";
import { leadingMember } from "@leaderlab/cluster/state";
import { UsageError } from "../command-line/usage-error.ts";
import type { LabCommand } from "./lab-command.ts";

/** Creates a command that applies `action` to one node or etcd member. */
export function createNodeCommand(action: string, description: string): LabCommand {
  return {
    form: "NODE",
    about: description,
    flags: {},
    examples: ["lnd-1"],
    async run({ api, args }) {
      const [name, ...extraArgs] = args;
      if (name === undefined || extraArgs.length > 0)
        throw new UsageError("expected one node, such as lnd-1");
      const path = `nodes/${encodeURIComponent(name)}/${action}`;
      const { nodes, members, leader, peers, etcdEndpoints } =
        await api.post<ClusterSnapshot>(path);
      const peer = peers?.find((candidate) => candidate.name === name);
      if (peer !== undefined) return { json: peer, text: `${name} is ${peer.status}` };
      const member = members.find((candidate) => candidate.name === name);
      if (member !== undefined) return { json: member, text: formatMember(member, members) };
      const node = nodes.find((candidate) => candidate.name === name);
      const status = node?.isPaused === true ? "paused" : node?.status;
      const state = node?.state === null || node?.state === undefined ? "" : `, ${node.state}`;
      const leaderText = leader === null ? "; no node leads" : `; ${leader} leads`;
      const hasElection = etcdEndpoints?.length !== 0;
      return { json: node, text: `${name} is ${status}${state}${hasElection ? leaderText : ""}` };
    },
  };
}

type MemberSnapshot = ClusterSnapshot["members"][number];

function formatMember(member: MemberSnapshot, members: readonly MemberSnapshot[]): string {
  const { name, isRunning, isPaused } = member;
  const status = isPaused ? "paused" : isRunning ? "running" : "down";
  const leaderName = leadingMember(members)?.name;
  return `${name} is ${status}; ${leaderName === undefined ? "no member leads etcd" : `${leaderName} leads etcd`}`;
}
