import type { ClusterSnapshot } from "@leaderlab/cluster-core";
import { leadingMember } from "@leaderlab/cluster-core/roles";
import { UsageError } from "@leaderlab/options";
import { controlEtcd } from "./etcd-command.ts";
import { LabError } from "./lab-api.ts";
import type { LabCommand } from "./lab-command.ts";

/** Creates a command that applies `action` to a node, a peer, Postgres, an etcd member or all of etcd. */
export function createNodeCommand(action: string, description: string): LabCommand {
  return {
    form: "NODE",
    about: `${description}\n\nThe name lnd means the leader.`,
    flags: {},
    examples: ["lnd-1", "alice"],
    async run({ api, args }) {
      const [name, ...extraArgs] = args;
      if (name === undefined || extraArgs.length > 0)
        throw new UsageError("expected one node, such as lnd-1");
      let snapshot: ClusterSnapshot & { readonly node?: string };
      try {
        snapshot = await api.post(`nodes/${encodeURIComponent(name)}/${action}`);
      } catch (error) {
        // The lab is asked first, because a peer may be called etcd.
        const isUnknown = error instanceof LabError && error.exitCode === 2;
        if (isUnknown && name === "etcd") return controlEtcd(api, action);
        throw error;
      }
      const { nodes, members, leader, peers, etcdEndpoints } = snapshot;
      const peer = peers?.find((candidate) => candidate.name === name);
      if (peer !== undefined)
        return { json: peer, text: `${name} is ${peer.isPaused ? "paused" : peer.status}` };
      if (name === "bitcoind") {
        const isRunning = action.endsWith("start");
        return {
          json: { name, isRunning },
          text: `${name} is ${isRunning ? "running" : "stopped"}`,
        };
      }
      if (name === "postgres") {
        const status = snapshot.postgresStatus;
        return { json: { name, status }, text: `${name} is ${status}` };
      }
      const member = members.find((candidate) => candidate.name === name);
      if (member !== undefined) return { json: member, text: formatMember(member, members) };
      // The reply says which node `lnd` meant.
      const node =
        nodes.find((candidate) => candidate.name === (snapshot.node ?? name)) ?? nodes[0];
      const status = node?.isPaused === true ? "paused" : node?.status;
      const state = node?.state === null || node?.state === undefined ? "" : `, ${node.state}`;
      const leaderText = leader === null ? "; no node leads" : `; ${leader} leads`;
      const hasElection = etcdEndpoints?.length !== 0;
      const text = `${node?.name ?? name} is ${status}${state}${hasElection ? leaderText : ""}`;
      const isEnvNode = snapshot.proxy === null && nodes.length > 1 && node === nodes[0];
      if (!isEnvNode || action === "start" || action === "resume") return { json: node, text };
      const hint = `hint: .env points to ${node?.name}, even after a failover. To follow the leader, start the lab with --proxy.`;
      return { json: node, text: `${text}\n${hint}` };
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
