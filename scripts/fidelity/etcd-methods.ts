import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startEtcd } from "@leaderlab/etcd-server";
import type { MethodDefinition } from "@leaderlab/proto";
import * as etcd from "@leaderlab/proto/etcd";
import { type CallSettings, createRpcClient, type RpcClient } from "@leaderlab/rpc/client";

const services = [
  etcd.kv,
  etcd.watch,
  etcd.lease,
  etcd.cluster,
  etcd.maintenance,
  etcd.auth,
  etcd.election,
  etcd.lock,
  etcd.health,
];

/**
 * The deadline of each call. A method that is still blocked then, for example on a lock, counts as
 * served.
 */
const callTimeoutMs = 500;

/** Starts a server, calls every method, and returns the names of those that are not implemented. */
export async function findRefusedEtcdMethods(): Promise<readonly string[]> {
  const server = await startEtcd({ clock: createVirtualClock(), random: createSeededRandom(1) });
  const client = createRpcClient(server.endpoint.replace("http://", ""));
  const clock = createRealClock();
  const refused: string[] = [];
  try {
    for (const service of services) {
      for (const method of Object.values(service.methods)) {
        const name = `${service.name.split(".").at(-1)}.${method.name}`;
        const settings = { deadline: clock.now() + callTimeoutMs };
        const isServed = await isImplemented(() => firstResponse(client, method, settings));
        if (!isServed) refused.push(name);
      }
    }
  } finally {
    client.close();
    await server.stop();
  }
  return refused;
}

/**
 * Calls a method of any kind with an empty request, and waits for its first response or the end of
 * its stream.
 */
async function firstResponse(
  client: RpcClient,
  method: MethodDefinition,
  settings: CallSettings,
): Promise<void> {
  if (method.kind === "unary") return void (await client.unary(method as never, {}, settings));
  const stream = method.kind === "bidi" ? client.bidi(method as never, settings) : undefined;
  stream?.end();
  for await (const _ of stream ?? client.serverStream(method as never, {}, settings)) return;
}

async function isImplemented(call: () => Promise<unknown>): Promise<boolean> {
  try {
    await call();
    return true;
  } catch (error) {
    return (error as { code?: string }).code !== "UNIMPLEMENTED";
  }
}
