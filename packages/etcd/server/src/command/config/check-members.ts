import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import { maxMembers } from "../../common/initial-members.ts";
import type { Settings } from "./settings.ts";

/** The flags that apply only to a standalone server, with the reason. */
const standaloneFlags: ReadonlyMap<string, string> = new Map([
  ["name", "they are called etcd-1, etcd-2 …"],
  ["initial-cluster", "they find each other; leave it out"],
  ["initial-advertise-peer-urls", "they talk within this process; leave it out"],
]);

/** Throws FlagError if --members is out of range, or is combined with an incompatible flag. */
export function checkMembers(settings: Settings): void {
  const members = settings.number("members");
  if (members < 1 || members > maxMembers) {
    throw new FlagError(configTexts.members(maxMembers, members));
  }
  if (members === 1) return;
  for (const [flag, reason] of standaloneFlags) {
    if (settings.isChanged(flag)) throw new FlagError(configTexts.notWithMembers(flag, reason));
  }
  if (settings.text("initial-cluster-state") === "existing") {
    throw new FlagError(configTexts.noPeers, "start");
  }
  if (settings.number("max-learners") < 0) {
    throw new FlagError(configTexts.tooManyLearners, "start");
  }
}
