import { LndError } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { createChainKit, createChainNotifier } from "./chain-services.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";
import { createPeersService } from "./peers.ts";
import { createSigner } from "./signer.ts";
import { createWalletKit } from "./wallet-kit.ts";

/** Subsystems that are always switched off: every call fails with lnd's error for that. */
export const inactiveServices = [
  implement(lnd.watchtower, {
    GetInfo() {
      throw new LndError("watchtowerInactive");
    },
  }),
  implement(lnd.watchtowerClient, {
    ...{ ListTowers: noTowers, Stats: noTowers, Policy: noTowers, AddTower: noTowers },
    ...{ RemoveTower: noTowers, DeactivateTower: noTowers, TerminateSession: noTowers },
    GetTowerInfo: noTowers,
  }),
  implement(lnd.neutrinoKit, {
    ...{ Status: noNeutrino, AddPeer: noNeutrino, DisconnectPeer: noNeutrino },
    ...{ IsBanned: noNeutrino, GetBlockHeader: noNeutrino, GetBlock: noNeutrino },
    ...{ GetCFilter: noNeutrino, GetBlockHash: noNeutrino },
  }),
];

/** lnd's smaller services, as far as they work on an isolated node. */
export function createSmallerServices(parts: LightningParts): readonly Implementation[] {
  return [
    createWalletKit(parts),
    createChainKit(parts),
    createChainNotifier(parts),
    implement(lnd.autopilot, { Status: () => ({}) }),
    ...inactiveServices,
    createSigner(parts),
    createPeersService(parts),
  ];
}

function noTowers(): never {
  throw new LndError("watchtowerClientInactive");
}

function noNeutrino(): never {
  throw new LndError("neutrinoInactive");
}
