import { kubernetesCluster, readinessCheck } from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const waitLoop = JSON.stringify(`until ${readinessCheck}; do sleep 1; done`);

const waiter = `{name: wait, image: lightninglabs/lnd, command: [sh, -c, ${waitLoop}]}`;

testAdvice("START007", [
  {
    ...kubernetesCluster(ready, { pod: `initContainers: [${waiter}], ` }),
    follow: {
      says: ["an ordinary container of the pod"],
      edit: [
        [`initContainers: [${waiter}], `, ""],
        ["containers: [", `containers: [${waiter},`],
      ],
    },
  },
]);
