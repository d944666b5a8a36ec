import {
  AddressError,
  defaultPeerPort,
  formatAddress,
  hasChange,
  LndError,
  parseListenAddress,
  wrapError,
} from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { applyFeatureUpdates, checkFeatureChange } from "../channels/update-features.ts";
import { findDisallowedCharacter } from "../encoding/bolt-text.ts";
import type { HandlerDeps } from "./handler-deps.ts";

const maxAliasBytes = 32;
const maxAddresses = 1000;

/** Creates lnd's Peers service, which updates the node's announcement. */
export function createPeersService({ getServices, release }: HandlerDeps): Implementation {
  return implement(lnd.peers, {
    UpdateNodeAnnouncement(request) {
      const { announcement, ledger, identity } = getServices();
      const { features, actions: featureActions } = applyFeatureUpdates(
        announcement.features,
        request.feature_updates,
      );
      const alias = request.alias || announcement.alias;
      const color = request.color.toLowerCase() || announcement.color;
      if (!/^#[0-9a-f]{6}$/.test(color)) throw new LndError("announcedColor");
      const character = findDisallowedCharacter(request.alias);
      if (character && hasChange(release, "aliasCharacters"))
        throw new LndError("aliasCharacter", character);
      const bytes = Buffer.byteLength(alias);
      if (bytes > maxAliasBytes) throw new LndError("announcedAlias", bytes, maxAliasBytes);
      const { addresses, actions } = wrapError("announcedAddresses", () =>
        updateAddresses(announcement.addresses, request.address_updates),
      );
      const rgb = Buffer.from(color.slice(1), "hex").join(" ");
      const ops: lnd.OpInput[] = [];
      if (featureActions.length > 0) ops.push({ entity: "features", actions: featureActions });
      if (color !== announcement.color)
        ops.push({ entity: "color", actions: [`changed to {${rgb} 0}`] });
      if (alias !== announcement.alias)
        ops.push({ entity: "alias", actions: [`changed to ${alias}`] });
      if (request.address_updates.length > 0) ops.push({ entity: "addresses", actions });
      if (ops.length === 0) throw new LndError("announcementUnchanged");
      checkFeatureChange(announcement.features, features);
      Object.assign(announcement, { alias, color, addresses, features });
      ledger?.announce(identity);
      return { ops };
    },
  });
}

function updateAddresses(
  current: readonly string[],
  updates: readonly lnd.peersrpc.UpdateAddressAction[],
) {
  const addressesFor = (kind: lnd.peersrpc.UpdateAction) =>
    new Set(
      updates.filter(({ action }) => action === kind).map(({ address }) => readAddress(address)),
    );
  const [toAdd, toRemove] = [[...addressesFor("ADD")], addressesFor("REMOVE")];
  const conflicting = toAdd.find((address) => toRemove.has(address));
  if (conflicting !== undefined) throw new LndError("addressAddedAndRemoved", conflicting);
  const added = toAdd.filter((address) => !current.includes(address));
  const removed = current.filter((address) => toRemove.has(address));
  const addresses = [...current.filter((address) => !toRemove.has(address)), ...added];
  if (addresses.length > maxAddresses)
    throw new LndError("notSimulated", `announcing more than ${maxAddresses} addresses`);
  return {
    addresses,
    actions: [
      ...removed.map((address) => `${address} removed`),
      ...added.map((address) => `${address} added`),
    ],
  };
}

function readAddress(text: string): string {
  try {
    return formatAddress(parseListenAddress(text, defaultPeerPort));
  } catch (error) {
    throw error instanceof AddressError
      ? new LndError("unresolvedAddress", text, error.message)
      : error;
  }
}
