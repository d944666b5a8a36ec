import * as etcd from "@leaderlab/proto/etcd";
import { type Implementation, implement, RpcError, untilAborted } from "@leaderlab/rpc";

/** The empty service name stands for the whole server. etcd registers no other. */
const wholeServer = "";

/**
 * Creates gRPC's health service, which always reports SERVING.
 *
 * Mirrors: grpc-go's health.Server as etcd configures it. Deviates: it does not switch to
 * NOT_SERVING during a defragmentation, which is instantaneous here.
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
