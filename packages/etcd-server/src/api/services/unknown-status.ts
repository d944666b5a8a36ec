import { ElectionError, EtcdClientError } from "@leaderlab/election";
import { RpcError } from "@leaderlab/rpc";

/**
 * Runs `work` and reports its errors with status UNKNOWN. etcd's election and lock services pass on
 * Go client errors, which have lost their codes. gRPC recovers only DEADLINE_EXCEEDED.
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
