import type { ClusterSnapshot } from "@leaderlab/cluster";
import { UsageError } from "../command-line/usage-error.ts";
import type { LabCommand } from "./lab-command.ts";

/** Creates the `leaderlab etcd-stop` or `leaderlab etcd-start` command. */
export function createEtcdCommand(action: "stop" | "start", description: string): LabCommand {
  return {
    about: description,
    flags: {},
    examples: [""],
    async run({ api, args }) {
      if (args.length > 0) throw new UsageError(`unexpected argument "${args[0]}"`);
      const { isEtcdRunning, etcdEndpoints } = await api.post<ClusterSnapshot>(`etcd/${action}`);
      const text = `etcd at ${etcdEndpoints.join(", ")} ${isEtcdRunning ? "runs" : "is down"}`;
      return { json: { isEtcdRunning, etcdEndpoints }, text };
    },
  };
}
