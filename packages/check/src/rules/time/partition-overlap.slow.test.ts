import { conf } from "../../testing/advice/cluster-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("TIME004", [
  {
    ...conf("cluster.leader-session-ttl=180"),
    follow: { says: ["cluster.leader-session-ttl=192"], edit: [["=180", "=192"]] },
  },
]);
