/** Objects that programs construct or implement, such as test doubles. They must keep compiling. */
import type { BackendStatus } from "@leaderlab/leader-proxy";
import type { LndConfig } from "@leaderlab/lnd-sim";
import type { routerrpc } from "@leaderlab/proto/lnd";

export const status: BackendStatus = {
  backend: { name: "a", grpcAddress: "127.0.0.1:1", restAddress: undefined },
  isHeard: false,
  state: undefined,
  turn: undefined,
};

// Each function represents a program that builds the object without the members that were added
// later.

export const asConfig = (
  config: Omit<LndConfig, "features" | "payments" | "channelSettings" | "externalAddresses">,
): LndConfig => config;

export const asPayment = (
  request: Omit<routerrpc.SendPaymentRequest, "outgoing_chan_id">,
): routerrpc.SendPaymentRequest => request;

export const asRouter = (
  service: Omit<routerrpc.RouterService, "SendPayment" | "TrackPayment" | "SendToRoute">,
): routerrpc.RouterService => service;
