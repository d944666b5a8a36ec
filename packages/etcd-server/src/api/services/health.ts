import * as etcd from "@leaderlab/proto/etcd";
import { type Implementation, implement, RpcError, untilAborted } from "@leaderlab/rpc";

/** The name of the whole server; etcd has no other. */
const wholeServer = "";

/**
 * gRPC's health service. Any client that can ask is served, so the server is always healthy.
 *
 * Mirrors: grpc-go health.Server as etcd configures it. Deviates: it does not switch to NOT_SERVING during a
 * defragmentation, which takes no time here.
 */
export function createHealthService(): Implementation {
  return implement(etcd.health, {
    Check({ service }) {
      if (service !== wholeServer) throw new RpcError("NOT_FOUND", "unknown service");
      return { status: "SERVING" };
    },
    List: () => ({ statuses: { [wholeServer]: { status: "SERVING" } } }),
    async *Watch({ service }, { signal }) {
      yield { status: service === wholeServer ? "SERVING" : "SERVICE_UNKNOWN" };
      await untilAborted(signal);
      throw new RpcError("CANCELLED", "Stream has ended.");
    },
  });
}
