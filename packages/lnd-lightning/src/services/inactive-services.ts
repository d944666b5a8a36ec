import { LndError } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { implement } from "@leaderlab/rpc";

/** Subservers that are always disabled. Every call fails with lnd's error for that case. */
export const inactiveServices = [
  implement(lnd.watchtower, {
    GetInfo() {
      throw new LndError("watchtowerInactive");
    },
  }),
  implement(lnd.watchtowerClient, {
    ListTowers: noTowers,
    Stats: noTowers,
    Policy: noTowers,
    AddTower: noTowers,
    RemoveTower: noTowers,
    DeactivateTower: noTowers,
    TerminateSession: noTowers,
    GetTowerInfo: noTowers,
  }),
  implement(lnd.neutrinoKit, {
    Status: noNeutrino,
    AddPeer: noNeutrino,
    DisconnectPeer: noNeutrino,
    IsBanned: noNeutrino,
    GetBlockHeader: noNeutrino,
    GetBlock: noNeutrino,
    GetCFilter: noNeutrino,
    GetBlockHash: noNeutrino,
  }),
];

function noTowers(): never {
  throw new LndError("watchtowerClientInactive");
}

function noNeutrino(): never {
  throw new LndError("neutrinoInactive");
}
