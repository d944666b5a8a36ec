/**
 * A TCP proxy that forwards clients to the leader of an lnd cluster.
 *
 * @example
 * await using proxy = await startLeaderProxy({
 *   backends: [{ name: "lnd-1", grpcAddress: "127.0.0.1:10009", restAddress: undefined }],
 *   grpc: { host: "127.0.0.1", port: 0 },
 *   clock: createRealClock(),
 *   onFault: console.error,
 * });
 * @module
 */
export { getsTraffic, type TrafficContract, trafficContracts } from "@leaderlab/lnd-timing";
export { type LeaderProxy, startLeaderProxy } from "./leader-proxy.ts";
export type { LeaderProxyOptions } from "./proxy-options.ts";
export { parseBundle, verifyServer } from "./sockets/certificate-bundle.ts";
export type { Gate } from "./sockets/gate.ts";
export { frameMessage } from "./sockets/grpc-frames.ts";
export { parseAddress, requireAddress, type SocketAddress } from "./sockets/parse-address.ts";
export type { GateCounters, GateName } from "./sockets/proxy-counters.ts";
export { defaultGateTimings, type GateTimings } from "./sockets/routed-connection.ts";
export type { Backend } from "./tracker/backend.ts";
export type {
  ActivationWindow,
  BackendStatus,
  ElectionView,
  LeaderChoice,
} from "./tracker/choose-leader.ts";
export {
  type LeaderChange,
  type Leadership,
  LeaderTracker,
  type LeaderTrackerOptions,
} from "./tracker/leader-tracker.ts";
export { probeMetadata, stateConnectionOver } from "./tracker/rpc-state-connection.ts";
export type { StateConnection, StateSource } from "./tracker/state-source.ts";
export { defaultTimings, type TrackerTimings } from "./tracker/tracker-timings.ts";
