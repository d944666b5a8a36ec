import { parseLndRelease, versionChoices } from "@leaderlab/lnd-node/release";
import { clusterName } from "@leaderlab/lnd-sim";
import { peerNameAdvice, peerNamePattern } from "@leaderlab/lnd-sim/network-options";
import { quoteInput } from "@leaderlab/text";
import type { NodeSettings } from "../folder/lab-manifest.ts";
import { invalid } from "../messages/refusals.ts";
import { toLndFlag } from "../options/lab-options.ts";
import { isSetByLab } from "../options/lnd-flags.ts";
import type { NodeChanges } from "./lab-status.ts";

/** lnd's limit. */
const maxAliasBytes = 32;
const maxFlags = 50;
/** The names under which commands know other parts of a lab. */
const reservedName = /^((etcd|proxy|postgres)(-\d+)?|bitcoind)$/;
/** The names of the cluster and its nodes, which are free in a lab that has only peers. */
const clusterNames = new RegExp(`^${clusterName}(-\\d+)?$`);

/** Throws a CounterpartyError unless a new peer can have this name, which is also its folder's. */
export function checkPeerName(name: string, hasCluster: boolean): void {
  if (reservedName.test(name) || (hasCluster && clusterNames.test(name))) {
    throw invalid(`the name ${name} is reserved. Choose another one.`);
  }
  if (peerNamePattern.test(name)) return;
  throw invalid(
    `${quoteInput(name)} cannot name a peer. Use ${peerNameAdvice}; an alias can be any text.`,
  );
}

/** Returns the settings with the changes applied. Throws a CounterpartyError for an invalid value. */
export function applyChanges(settings: NodeSettings, changes: NodeChanges): NodeSettings {
  const { alias = settings.alias ?? "", version = settings.version ?? "" } = changes;
  const flags = (changes.flags ?? settings.flags ?? []).filter(Boolean).map(toLndFlag);
  if (Buffer.byteLength(alias) > maxAliasBytes || /\p{Cc}/u.test(alias)) {
    throw invalid(`an alias has at most ${maxAliasBytes} bytes, and no control characters`);
  }
  if (version !== "" && parseLndRelease(version) === undefined) {
    throw invalid(`there is no lnd version ${quoteInput(version)}. Use ${versionChoices}.`);
  }
  if (flags.length > maxFlags) throw invalid(`a node takes at most ${maxFlags} flags`);
  // lnd ignores a word that is not a flag, and everything after `--`.
  const ignored = flags.find((flag) => !/^--?[^-]/.test(flag));
  if (ignored !== undefined) {
    throw invalid(`${quoteInput(ignored)} is not an lnd flag. Leave it out.`);
  }
  // Overrides can keep a node from starting, and a stored lab would then never open again.
  const refused = flags.find((flag) => isSetByLab(flag) || /^--sim\.(?!lag\b)/.test(flag));
  if (refused !== undefined) {
    throw invalid(`${refused.split(/[=\s]/)[0]} cannot be set for one node. Leave it out.`);
  }
  return { ...settings, alias, version, flags };
}

/** Returns the lnd flags that a node gets after those of the lab. */
export function listOwnFlags({ alias, version, flags = [] }: NodeSettings): readonly string[] {
  return [
    ...flags,
    ...(alias ? [`--alias=${alias}`] : []),
    ...(version ? [`--sim.version=${version}`] : []),
  ];
}
