import type { ClusterSnapshot } from "@leaderlab/cluster";
import { UsageError } from "../command-line/usage-error.ts";
import type { LabVerb } from "./lab-verb.ts";

/** `leaderlab etcd-stop` and `leaderlab etcd-start`: the lab's etcd as a process. */
export function etcdVerb(action: "stop" | "start", meaning: string): LabVerb {
  return {
    about: meaning,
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
