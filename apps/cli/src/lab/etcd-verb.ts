import type { ClusterSnapshot } from "@leaderlab/cluster";
import { UsageError } from "../command-line/usage-error.ts";
import type { LabVerb } from "./lab-verb.ts";

/** Creates the `leaderlab etcd-stop` or `leaderlab etcd-start` command. */
export function etcdVerb(action: "stop" | "start", description: string): LabVerb {
  return {
    about: description,
    flags: {},
    examples: [""],
    async run({ api, words }) {
      if (words.length > 0) throw new UsageError(`unexpected argument "${words[0]}"`);
      const { isEtcdRunning, etcdEndpoints } = await api.post<ClusterSnapshot>(`etcd/${action}`);
      const text = `etcd at ${etcdEndpoints.join(", ")} ${isEtcdRunning ? "runs" : "is down"}`;
      return { json: { isEtcdRunning, etcdEndpoints }, text };
    },
  };
}
