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
    ListTowers: throwTowerClientInactive,
    Stats: throwTowerClientInactive,
    Policy: throwTowerClientInactive,
    AddTower: throwTowerClientInactive,
    RemoveTower: throwTowerClientInactive,
    DeactivateTower: throwTowerClientInactive,
    TerminateSession: throwTowerClientInactive,
    GetTowerInfo: throwTowerClientInactive,
  }),
  implement(lnd.neutrinoKit, {
    Status: throwNeutrinoInactive,
    AddPeer: throwNeutrinoInactive,
    DisconnectPeer: throwNeutrinoInactive,
    IsBanned: throwNeutrinoInactive,
    GetBlockHeader: throwNeutrinoInactive,
    GetBlock: throwNeutrinoInactive,
    GetCFilter: throwNeutrinoInactive,
    GetBlockHash: throwNeutrinoInactive,
  }),
];

function throwTowerClientInactive(): never {
  throw new LndError("watchtowerClientInactive");
}

function throwNeutrinoInactive(): never {
  throw new LndError("neutrinoInactive");
}
