import type { Etcd } from "@leaderlab/etcd-core";
import type { EtcdAdminClient } from "../etcd-admin-client.ts";

/** A simulated etcd process, as its operator sees it. */
export interface AdministeredEtcd {
  readonly memberId: bigint;
  /** Applies `work` on every member, with the server's own permissions. */
  commit(work: (core: Etcd) => unknown): Promise<unknown>;
}

/** Creates a client that administers a simulated etcd. A password stands in for its own hash. */
export function createMemoryAdminClient(etcd: AdministeredEtcd): EtcdAdminClient {
  const commit = async (work: (core: Etcd) => unknown) => void (await etcd.commit(work));
  const type = "noSpace";
  return {
    revokeLease: (lease) => commit((core) => core.leaseRevoke(lease)),
    deleteKey: (key) =>
      commit((core) =>
        core.deleteRange({ key: Buffer.from(key).toString("latin1"), rangeEnd: "" }),
      ),
    compact: () => commit((core) => core.compact(core.revision)),
    setNoSpaceAlarm: (isActive) =>
      commit((core) => {
        if (isActive) core.alarm({ action: "activate", memberId: etcd.memberId, type });
        else
          for (const { memberId } of core.alarms)
            core.alarm({ action: "deactivate", memberId, type });
      }),
    addRootUser: (name, password) =>
      commit(({ auth }) => {
        auth.addUser(name, password);
        auth.grantRole(name, "root");
      }),
    changePassword: (name, password) => commit(({ auth }) => auth.changePassword(name, password)),
    setAuthEnabled: (isEnabled) =>
      commit(({ auth }) => (isEnabled ? auth.enable() : auth.disable())),
    close: () => {},
  };
}
