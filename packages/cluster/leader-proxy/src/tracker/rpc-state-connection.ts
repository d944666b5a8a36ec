import * as lnd from "@leaderlab/proto/lnd";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { StateConnection } from "./state-source.ts";

const { GetState, SubscribeState } = lnd.state.methods;
/** Keeps the proxy's own calls out of a simulated node's history. A real lnd ignores this key. */
export const probeMetadata = { "leaderlab-setup": "probe" };
const settings = { metadata: probeMetadata };

/**
 * Adapts a gRPC client to `StateConnection`, and takes ownership of it. The client must not be
 * shared.
 */
export function stateConnectionOver(client: RpcClient): StateConnection {
  return {
    async *states() {
      for await (const { state } of client.serverStream(SubscribeState, {}, settings)) yield state;
      throw new Error("the SubscribeState stream ended");
    },
    async state() {
      const { state } = await client.unary(GetState, {}, settings);
      return state;
    },
    close: () => client.close(),
  };
}
