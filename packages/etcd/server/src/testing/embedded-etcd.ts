import { createRpcClient, type RpcClient, type RpcError } from "@leaderlab/rpc/client";
import type { EtcdOptions } from "../server/etcd-options.ts";
import type { EtcdServer } from "../server/etcd-server.ts";
import { startEtcd } from "../start-etcd.ts";

/** Starts a server and connects a client. Disposing of the result closes both. */
export async function embeddedEtcd(
  options: EtcdOptions = {},
): Promise<AsyncDisposable & { readonly etcd: EtcdServer; readonly client: RpcClient }> {
  const etcd = await startEtcd({ port: 0, seed: 1, ...options });
  const client = createRpcClient(etcd.endpoint.replace("http://", ""));
  return {
    etcd,
    client,
    [Symbol.asyncDispose]: async () => {
      client.close();
      await etcd.stop();
    },
  };
}

/** Polls `condition` on each event loop turn, for data that is in flight on a local socket. */
export async function eventually(condition: () => boolean): Promise<void> {
  for (let turn = 0; !condition(); turn++) {
    if (turn > 100_000) throw new Error(`never: ${condition}`);
    await new Promise((resolve) => setImmediate(resolve));
  }
}

/** Resolves with `OK`, or with the status code and message of a failed call. */
export function callOutcome(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => "OK",
    (error: RpcError) => `${error.code} ${error.message}`,
  );
}
