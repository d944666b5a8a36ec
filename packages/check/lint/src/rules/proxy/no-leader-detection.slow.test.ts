import {
  envoyWithout,
  fixed,
  soundEnvoy,
  withoutLeaderDetection,
} from "../../testing/advice/proxy-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const stateInHex = "227374617465223a225345525645525f41435449564522";

testAdvice("PROXY001", [
  ...fixed("haproxy-expect-status.cfg", "Caddyfile"),
  ...withoutLeaderDetection,
  {
    ...envoyWithout(/, receive: .*\]/),
    follow: { says: [stateInHex], edit: soundEnvoy },
  },
  {
    ...envoyWithout(/ +common_lb_config.*\n/),
    variant: "Envoy in panic mode",
    follow: { says: ["healthy_panic_threshold"], edit: soundEnvoy },
  },
]);
