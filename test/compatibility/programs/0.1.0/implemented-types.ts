/** Objects that programs construct or implement, such as test doubles. They must keep compiling. */
import type { Clock, HostClock, Random } from "@leaderlab/clock";
import type { FileKind } from "@leaderlab/contract";
import type { Backoff } from "@leaderlab/election";
import type { Standing } from "@leaderlab/leader-proxy";
import type { LightningService, QueryRoutesRequest } from "@leaderlab/proto/lnd";

export const clock: Clock = {
  now: () => 0,
  unixNow: () => 0,
  setTimer: () => ({ cancel() {}, reset() {} }),
  sleep: async () => {},
};

export const hostClock: HostClock = {
  ...clock,
  isPaused: false,
  hasEnded: false,
  driftPartsPerMillion: 0,
  pause() {},
  resume() {},
  setDrift() {},
  end() {},
};

export const random: Random = {
  nextUint32: () => 4,
  nextFloat: () => 0.5,
  nextBytes: (length) => new Uint8Array(length),
};

export const backoff: Backoff = { wait: async () => {}, reset() {} };

export const standing: Standing = {
  backend: { name: "a", grpcAddress: "127.0.0.1:1", restAddress: undefined },
  isHeard: false,
  state: undefined,
  turn: undefined,
};

/** A file kind that wraps another one. */
export const wrapKind = (inner: FileKind): FileKind => ({
  ...inner,
  name: "own",
  recognises: () => false,
  lint: inner.lint,
  rewrites: () => [],
});

export const queryRoutes: QueryRoutesRequest = {
  pub_key: "",
  amt: "1",
  amt_msat: "0",
  final_cltv_delta: 0,
  fee_limit: null,
  ignored_nodes: [],
  ignored_edges: [],
  source_pub_key: "",
  use_mission_control: false,
  ignored_pairs: [],
  cltv_limit: 0,
  dest_custom_records: {},
  last_hop_pubkey: Buffer.alloc(0),
  route_hints: [],
  blinded_payment_paths: [],
  dest_features: [],
  time_pref: 0,
  outgoing_chan_ids: [],
};

type LaterMethods = "SendPayment" | "SendPaymentSync" | "SendToRoute" | "SendToRouteSync";

/** An implementation of the service that predates these methods. */
export const asService = (service: Omit<LightningService, LaterMethods>): LightningService =>
  service;
