import { FaultError } from "@leaderlab/cluster-faults";

/** The settings of the built-in etcd that flags can change. */
export interface EtcdSettings {
  readonly authTokenTtlSeconds?: number;
  readonly quotaBytes?: number;
  readonly maxTxnOps: number;
}

const settingsByFlag: Readonly<Record<string, keyof EtcdSettings>> = {
  "--auth-token-ttl": "authTokenTtlSeconds",
  "--quota-backend-bytes": "quotaBytes",
  "--max-txn-ops": "maxTxnOps",
};

/** Large enough for lnd's biggest transaction, as lnd's etcd guide recommends. */
const defaultMaxTxnOps = 16_384;

/** Parses flags for the built-in etcd. Throws a FaultError that names an unsupported flag. */
export function parseEtcdFlags(flags: readonly string[] = []): EtcdSettings {
  const settings: Partial<Record<keyof EtcdSettings, number>> = {};
  for (const flag of flags) {
    const [name = "", value = ""] = flag.split(/=(.*)/s);
    const setting = Object.hasOwn(settingsByFlag, name) ? settingsByFlag[name] : undefined;
    if (setting === undefined) {
      const supported = Object.keys(settingsByFlag).join(", ");
      throw new FaultError(
        `etcdFlags: the built-in etcd does not support ${name} here; use ${supported}, or run the scenario with --real`,
      );
    }
    if (!/^\d{1,15}$/.test(value)) {
      throw new FaultError(`etcdFlags: ${name} takes a whole number, as in ${name}=300`);
    }
    settings[setting] = Number(value);
  }
  return { maxTxnOps: defaultMaxTxnOps, ...settings };
}
