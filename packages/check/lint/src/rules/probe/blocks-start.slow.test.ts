import { exec, kubernetesCluster } from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const hook = `lifecycle: {postStart: {${exec("until lncli state | grep -qw LOCKED; do sleep 1; done")}}}`;

testAdvice("PROBE016", [
  {
    ...kubernetesCluster(`${ready}, ${hook}`),
    follow: { says: ["--wallet-unlock-password-file"], edit: [[`, ${hook}`, ""]] },
  },
]);
