import { exec, kubernetesNode, probe, readinessCheck } from "../../testing/advice/deployments.ts";
import { asLiveness, tcpSocket } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE018", [
  {
    ...kubernetesNode(probe(tcpSocket), { flags: ["--rpclisten=localhost:10009"] }),
    follow: { says: [readinessCheck], edit: [[tcpSocket, exec(readinessCheck)]] },
  },
  asLiveness(tcpSocket, "liveness", (container) =>
    kubernetesNode(container, { flags: ["--rpclisten=localhost:10009"] }),
  ),
  {
    ...kubernetesNode(probe(exec(readinessCheck)), { flags: ["--rpclisten=localhost:11009"] }),
    variant: "another gRPC port",
    follow: {
      says: ["--rpcserver=localhost:11009"],
      edit: [["lncli state", "lncli --rpcserver=localhost:11009 state"]],
    },
  },
]);
