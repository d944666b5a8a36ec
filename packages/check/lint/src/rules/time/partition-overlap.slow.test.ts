import { conf } from "../../testing/advice/cluster-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("TIME004", [
  {
    ...conf("cluster.leader-session-ttl=180"),
    follow: {
      says: ["Postgres", "healthcheck.leader.interval=45s"],
      edit: [["=180", "=180\ndb.backend=postgres\nhealthcheck.leader.interval=45s"]],
    },
  },
]);
