import type { Clock } from "@leaderlab/clock";
import * as etcd from "@leaderlab/proto/etcd";
import { type CallSettings, createRpcClient } from "@leaderlab/rpc/client";
import type { EtcdAdminClient } from "./etcd-admin-client.ts";
import type { EtcdEndpoint } from "./node-flags.ts";

/** Longer than etcd's own request timeout of 7 s, so that its error is the one reported. */
const timeoutMs = 20_000;

/** Creates a client that administers any etcd through its gRPC API. */
export function createGrpcAdminClient(endpoint: EtcdEndpoint, clock: Clock): EtcdAdminClient {
  const { address, isTls, insecureSkipVerify, user } = endpoint;
  const client = createRpcClient(address, isTls ? { insecureSkipVerify } : undefined);
  const auth = etcd.auth.methods;
  const { Range, DeleteRange, Compact } = etcd.kv.methods;
  const { Alarm, Status } = etcd.maintenance.methods;

  const logIn = async (signal: AbortSignal): Promise<CallSettings> => {
    if (user === undefined) return { signal };
    try {
      const { token } = await client.unary(auth.Authenticate, user, { signal });
      return { signal, metadata: { token } };
    } catch (error) {
      if (!(error as Error).message.includes("authentication is not enabled")) throw error;
      return { signal };
    }
  };
  const run = async (work: (settings: CallSettings) => Promise<unknown>): Promise<void> => {
    const timeout = new AbortController();
    const timer = clock.setTimer(timeoutMs, () => timeout.abort());
    try {
      await work(await logIn(timeout.signal));
    } catch (error) {
      throw timeout.signal.aborted ? new Error("context deadline exceeded") : error;
    } finally {
      timer.cancel();
    }
  };

  return {
    revokeLease: (lease) =>
      run((settings) => client.unary(etcd.lease.methods.LeaseRevoke, { ID: `${lease}` }, settings)),
    deleteKey: (key) =>
      run((settings) => client.unary(DeleteRange, { key: Buffer.from(key) }, settings)),
    compact: () =>
      run(async (settings) => {
        const { header } = await client.unary(Range, { key: Buffer.of(0) }, settings);
        await client.unary(Compact, { revision: header?.revision ?? "0" }, settings);
      }),
    setNoSpaceAlarm: (isActive) =>
      run(async (settings) => {
        const alarm = "NOSPACE";
        if (isActive) {
          const memberID = (await client.unary(Status, {}, settings)).header?.member_id ?? "0";
          await client.unary(Alarm, { action: "ACTIVATE", alarm, memberID }, settings);
          return;
        }
        const { alarms } = await client.unary(Alarm, { action: "GET", alarm }, settings);
        for (const { memberID } of alarms) {
          await client.unary(Alarm, { action: "DEACTIVATE", alarm, memberID }, settings);
        }
      }),
    addRootUser: (name, password) =>
      run(async (settings) => {
        await client.unary(auth.UserAdd, { name, password }, settings);
        await client.unary(auth.UserGrantRole, { user: name, role: "root" }, settings);
      }),
    changePassword: (name, password) =>
      run((settings) => client.unary(auth.UserChangePassword, { name, password }, settings)),
    setAuthEnabled: (isEnabled) =>
      run((settings) =>
        isEnabled
          ? client.unary(auth.AuthEnable, {}, settings)
          : client.unary(auth.AuthDisable, {}, settings),
      ),
    close: () => client.close(),
  };
}
