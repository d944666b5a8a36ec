import { conf, healthy, withFlag } from "../../testing/advice/cluster-cases.ts";
import { composeCluster } from "../../testing/advice/deployments.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("TIME001", [
  { ...conf("db.backend=postgres", "cluster.leader-session-ttl=30"), follow: "fix" },
  { ...withFlag(composeCluster(healthy), "--cluster.leader-session-ttl=30"), follow: "fix" },
  {
    variant: "an old image",
    file: "compose.yaml",
    text: composeCluster(healthy).text.replaceAll("v0.21.0", "v0.17.0"),
    follow: { says: ["0.18.3"], edit: [["v0.17.0", "v0.18.3"]] },
  },
]);
