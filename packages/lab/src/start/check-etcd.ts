import type { Clock } from "@leaderlab/clock";
import { withDeadline } from "@leaderlab/election";
import { createEtcd3Client } from "@leaderlab/election/etcd3";
import type { EtcdEndpoint } from "@leaderlab/lnd-cluster";
import { channelOptionsFor } from "@leaderlab/rpc/client";

const timeoutMs = 5000;

/**
 * Reads a key from each etcd endpoint, and returns an error message for the first one that fails.
 * Without this check, the nodes would wait forever in silence, as the real lnd does.
 */
export async function checkEtcd(
  endpoints: readonly EtcdEndpoint[],
  clock: Clock,
): Promise<string | undefined> {
  for (const { address, isTls, insecureSkipVerify, user } of endpoints) {
    const client = createEtcd3Client({
      endpoints: [address],
      clock,
      dialTimeoutMs: timeoutMs,
      ...(user !== undefined && { user }),
      channelOptions: channelOptionsFor(isTls ? { insecureSkipVerify } : undefined),
    });
    try {
      const key = Buffer.from("health");
      await withDeadline(clock, timeoutMs, (signal) => client.get({ key }, signal));
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      return `etcd at ${address} does not answer: ${reason}`;
    } finally {
      client.close();
    }
  }
  return undefined;
}
