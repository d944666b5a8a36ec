import { ElectionError, EtcdClientError } from "@leaderlab/election-core";
import { RpcError } from "@leaderlab/rpc";

/**
 * Runs `work` and reports its errors with status UNKNOWN, except for DEADLINE_EXCEEDED. This
 * matches etcd, whose election and lock services return plain Go errors without a gRPC status.
 */
export async function withUnknownStatus<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof EtcdClientError || error instanceof ElectionError)) throw error;
    const isDeadline = error instanceof EtcdClientError && error.code === "DEADLINE_EXCEEDED";
    throw new RpcError(isDeadline ? "DEADLINE_EXCEEDED" : "UNKNOWN", error.message);
  }
}
