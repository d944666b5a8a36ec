import { conf } from "../../testing/advice/cluster-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("TIME003", [
  {
    ...conf("db.backend=postgres", "cluster.leader-session-ttl=90"),
    follow: { says: ["cluster.leader-session-ttl=180"], edit: [["=90", "=180"]] },
  },
]);
