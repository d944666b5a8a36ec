import { sampleFile } from "../../testing/advice/advice-case.ts";
import { withFlag } from "../../testing/advice/cluster-cases.ts";
import { kubernetesCluster } from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("TIME002", [
  {
    ...sampleFile("lnd-no-id.conf"),
    follow: { says: ["its own cluster.id"], edit: [["=1", "=1\ncluster.id=lnd-1"]] },
  },
  {
    ...withFlag(kubernetesCluster(ready), "--cluster.id=lnd"),
    follow: { says: ["leave it out"], edit: kubernetesCluster(ready).text },
  },
]);
