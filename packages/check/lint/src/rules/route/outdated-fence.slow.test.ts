import { testAdvice } from "../../testing/advice/test-advice.ts";
import { guardedManifest } from "../../testing/guarded-clusters.ts";

const withFence = (version: number, flag: string) =>
  `${guardedManifest.replaceAll("v0.20.0", "v0.22.0").replace(/^( *- )--bitcoin\.signet/m, `$&\n$1${flag}`)}---
apiVersion: v1
kind: ConfigMap
metadata: {name: fence}
data:
  sql: |
    CREATE FUNCTION lnd_fence.version() RETURNS int LANGUAGE sql IMMUTABLE RETURN ${version};
    SELECT lnd_fence.add_node(login) FROM logins;
`;

testAdvice(
  "ROUTE013",
  Object.entries({
    "the SQL wallet": "--db.use-native-sql-wallet",
    "the default wallet": "--db.use-native-sql",
  }).map(([variant, flag]) => ({
    variant,
    file: "lnd.yaml",
    text: withFence(2, flag),
    follow: { says: ["fence.sql"], edit: withFence(3, flag) },
  })),
);
