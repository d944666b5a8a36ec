import { ElectionError, EtcdClientError } from "@leaderlab/election";
import { RpcError } from "@leaderlab/rpc";

/**
 * Runs some work and returns each error as UNKNOWN with its text: the election and lock services pass on the errors of
 * a Go client, which have lost their codes. Only for the end of a deadline gRPC finds the code again.
 */
export async function asUnknown<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof EtcdClientError || error instanceof ElectionError)) throw error;
    const isLate = error instanceof EtcdClientError && error.code === "DEADLINE_EXCEEDED";
    throw new RpcError(isLate ? "DEADLINE_EXCEEDED" : "UNKNOWN", error.message);
  }
}
