export { getsTraffic, type TrafficContract, trafficContracts } from "@leaderlab/lnd-timing";
export type { Backend } from "./backend.ts";
export type {
  ActivationWindow,
  BackendStatus,
  ElectionView,
  LeaderChoice,
} from "./choose-leader.ts";
export type { Choice, ElectionSight, LeaderTurn, Standing, Turn } from "./deprecated.ts";
export { type LeaderProxy, startLeaderProxy } from "./leader-proxy.ts";
export {
  type LeaderChange,
  type Leadership,
  LeaderTracker,
  type LeaderTrackerOptions,
} from "./leader-tracker.ts";
export type { GateCounters, GateName } from "./proxy-counters.ts";
export type { LeaderProxyOptions } from "./proxy-options.ts";
export { stateConnectionOver } from "./rpc-state-connection.ts";
export type { Gate } from "./sockets/gate.ts";
export { parseAddress, type SocketAddress } from "./sockets/parse-address.ts";
export { defaultGateTimings, type GateTimings } from "./sockets/routed-connection.ts";
export type { StateConnection, StateSource } from "./state-source.ts";
export { defaultTimings, type TrackerTimings } from "./tracker-timings.ts";
