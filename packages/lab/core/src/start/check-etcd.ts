import type { Clock } from "@leaderlab/clock";
import type { EtcdEndpoint } from "@leaderlab/cluster-core";
import { createEtcd3Client } from "@leaderlab/election-client/etcd3";
import { withDeadline } from "@leaderlab/election-core";
import { channelOptionsFor } from "@leaderlab/rpc/client";
import type { LabMessage, Spelling } from "../messages/lab-message.ts";

const timeoutMs = 5000;

/**
 * Reads a key from each etcd endpoint, and returns an error message for the first one that fails.
 * Without this check, the nodes would wait forever in silence, as the real lnd does.
 */
export async function checkEtcd(
  endpoints: readonly EtcdEndpoint[],
  clock: Clock,
): Promise<LabMessage | undefined> {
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
      const problem = `etcd at ${address} does not answer: ${reason.replace(/[.\s]+$/, "")}`;
      return (spell) => `${problem}. ${suggestRemedy(reason, spell)}`;
    } finally {
      client.close();
    }
  }
  return undefined;
}

function suggestRemedy(reason: string, spell: Spelling): string {
  if (/certificate required|bad certificate/i.test(reason)) {
    return "A lab cannot present a client certificate. Use an etcd that requires none.";
  }
  const skip = `pass ${spell("etcdInsecureSkipVerify", true)}`;
  if (/altnames/i.test(reason)) return `Use a host that its certificate names, or ${skip}.`;
  if (/certificate/i.test(reason))
    return `To trust its CA, name that file in the variable GRPC_DEFAULT_SSL_ROOTS_FILE_PATH. To accept any certificate, ${skip}.`;
  if (/authenticat|user name|permission/i.test(reason))
    return `Check ${spell("etcdUser")} and its password.`;
  return `Check that it runs, and that ${spell("etcd")} has its address and scheme.`;
}
