import { connect, type Socket } from "node:net";
import { listenOn } from "@leaderlab/check-held-nodes";
import type { NodeAddresses } from "@leaderlab/check-proxies";

/** Ports that forward to a node, and record how a proxy's connections to it begin. */
export interface NodeTap extends AsyncDisposable {
  readonly addresses: NodeAddresses;
  readonly seen: { hasData: boolean; hasProxyHeader: boolean };
}

/** The signatures of the PROXY protocol's versions 1 and 2. */
const proxySignatures = ["PROXY ", "\r\n\r\n\0\r\nQUIT\n"];

export async function tapNode(node: NodeAddresses): Promise<NodeTap> {
  const seen = { hasData: false, hasProxyHeader: false };
  const forwardTo = (port: number) => (socket: Socket) => {
    const upstream = connect({ host: node.host, port }).on("error", () => socket.destroy());
    socket.on("close", () => upstream.destroy());
    socket.once("data", (chunk: Buffer) => {
      const start = chunk.toString("latin1", 0, 16);
      seen.hasData = true;
      seen.hasProxyHeader ||= proxySignatures.some((signature) => start.startsWith(signature));
    });
    socket.pipe(upstream).pipe(socket);
  };
  const grpc = await listenOn(0, forwardTo(node.grpcPort));
  const rest = await listenOn(0, forwardTo(node.restPort)).catch(async (error: unknown) => {
    await grpc.stop();
    throw error;
  });
  return {
    addresses: { host: "127.0.0.1", grpcPort: grpc.port, restPort: rest.port },
    seen,
    async [Symbol.asyncDispose]() {
      await Promise.all([grpc.stop(), rest.stop()]);
    },
  };
}
