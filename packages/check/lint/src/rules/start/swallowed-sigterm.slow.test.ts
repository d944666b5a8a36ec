import { kubernetesCluster } from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("START008", [
  {
    ...kubernetesCluster(`${ready}, command: [sh, -c, 'lnd "$@" | tee lnd.log', sh]`),
    follow: { says: ["exec"], edit: [['lnd "$@" | tee lnd.log', 'exec lnd "$@"']] },
  },
]);
