import type { LndConfig } from "../config/lnd-config.ts";
import { hasChange } from "../versions/version-changes.ts";

/** Returns lnd's log lines about the election, in the format of the simulated release. */
export function electionLogTexts({ release, cluster: { id } }: LndConfig) {
  const isStructured = hasChange(release, "structuredElectionLog");
  const suffix = isStructured ? `rev="" cluster_id=${id}` : `(${id})`;
  return {
    usingElector: isStructured
      ? 'Using leader elector rev="" elector=etcd'
      : "Using etcd leader elector",
    campaigning: `Starting leadership campaign ${suffix}`,
    elected: `Elected as leader ${suffix}`,
    resigning: `Attempting to resign from leader role ${suffix}`,
  };
}
