import { healthy, startPost } from "../../testing/advice/cluster-cases.ts";
import { composeCluster } from "../../testing/advice/deployments.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("START005", [
  { ...startPost, follow: { says: ["Restart=always"], edit: [["on-failure", "always"]] } },
  {
    variant: "Compose",
    file: "compose.yaml",
    text: composeCluster(healthy).text.replaceAll("always", "on-failure"),
    follow: { says: ["restart: unless-stopped"], edit: [["on-failure", "unless-stopped"]] },
  },
]);
