import {
  brokenHaproxy,
  envoyWithout,
  generated,
  soundEnvoy,
  withoutLeaderDetection,
} from "../../testing/advice/proxy-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROXY003", [
  brokenHaproxy("fall 2 on-marked-down shutdown-sessions", "fall 2"),
  { ...envoyWithout(/ +close_connections.*\n/), follow: "fix" },
  {
    ...envoyWithout(/ +close_connections.*\n/),
    variant: "Envoy's HTTP routes",
    follow: { says: ["connection_keepalive"], edit: soundEnvoy },
  },
  generated("Caddyfile", "caddy"),
  ...withoutLeaderDetection,
]);
