import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import { maxMembers } from "../../common/founders.ts";
import type { Settings } from "./settings.ts";

const inMemory = "members keep their state in memory; etcdctl snapshot save copies it to a file";
const fixedTimes = "members vote with etcd's default times";
const ownPort = "each member serves everything on its port of --listen-client-urls";
const withoutTls = "members serve http; leave out --members for TLS";

/** Flags of a lone member that several cannot follow, and what there is instead. */
const loneFlags: ReadonlyMap<string, string> = new Map([
  ["name", "they are called etcd-1, etcd-2 …"],
  ["data-dir", inMemory],
  ["snapshot-on-exit", inMemory],
  ["initial-cluster", "they find each other; leave it out"],
  ["initial-advertise-peer-urls", "they talk within this process; leave it out"],
  ["heartbeat-interval", fixedTimes],
  ["election-timeout", fixedTimes],
  ["listen-client-http-urls", ownPort],
  ["listen-metrics-urls", ownPort],
  ["cert-file", withoutTls],
  ["key-file", withoutTls],
  ["client-cert-auth", withoutTls],
  ["client-crl-file", withoutTls],
  ["client-cert-allowed-hostname", withoutTls],
  ["client-cert-allowed-cn", withoutTls],
  ["trusted-ca-file", withoutTls],
  ["auto-tls", withoutTls],
  ["cipher-suites", withoutTls],
  ["tls-min-version", withoutTls],
  ["tls-max-version", withoutTls],
]);

/** Refuses a number of members that makes no cluster, and flags that do not go with several. Throws FlagError. */
export function checkMembers(settings: Settings): void {
  const members = settings.number("members");
  if (members < 1 || members > maxMembers) {
    throw new FlagError(configTexts.members(maxMembers, members));
  }
  if (members === 1) return;
  for (const [flag, reason] of loneFlags) {
    if (settings.isChanged(flag)) throw new FlagError(configTexts.notWithMembers(flag, reason));
  }
  if (settings.text("initial-cluster-state") === "existing") {
    throw new FlagError(configTexts.noPeers, "start");
  }
  if (settings.number("max-learners") < 0) {
    throw new FlagError(configTexts.tooManyLearners, "start");
  }
}
