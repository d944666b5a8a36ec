// Records how real lnd ends its streams. See test/data/README.md.
import { readFileSync, writeFileSync } from "node:fs";
import { ResourceStack } from "../../real-cluster/resource-stack.ts";
import { startRealNetwork } from "../../real-cluster/story-nodes.ts";
import type { NodeName } from "../stories/values.ts";
import { endStreams, nodeFlags, openChannel, type Recording, recordingUrl } from "./end-streams.ts";
import { transports } from "./open-stream.ts";

const rounds = 5;
await using resources = new ResourceStack();
const network = await startRealNetwork(resources, { flags: nodeFlags });
// Block rewards, which fund the nodes, mature after 100 blocks.
await network.mine(200);
const describe = (name: NodeName) => {
  const { grpc, rest, cert } = network.nodes[name];
  return { grpc, rest, cert: readFileSync(cert), macaroon: network.macaroon(name) };
};
const [node, peer] = [describe("alice"), describe("bob")];
const waits = { pause: () => network.wait(100), untilOpen: () => network.wait(1000) };
const nodes = { ...network, ...waits, node, peer, peerAddress: network.peerAddress("bob") };

await openChannel(nodes, 5_000_000);

const recording: Recording = {};
for (const signal of ["stop", "kill"] as const) {
  const byTransport: Recording[string] = {};
  recording[signal] = byTransport;
  for (const transport of transports) {
    const byMethod: Recording[string][string] = {};
    byTransport[transport] = byMethod;
    for (let round = 1; round <= rounds; round++) {
      const endings = await endStreams(nodes, transport, () => network[signal]("alice"));
      for (const [method, ending] of Object.entries(endings))
        byMethod[method] = { ...byMethod[method], [ending]: (byMethod[method]?.[ending] ?? 0) + 1 };
      console.log(`Recorded round ${round} of ${signal} over ${transport}`);
      await network.start("alice");
    }
  }
}
writeFileSync(recordingUrl, `${JSON.stringify(recording, null, 2)}\n`);
