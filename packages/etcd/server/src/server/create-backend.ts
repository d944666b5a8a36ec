import type { Clock, Random } from "@leaderlab/clock";
import {
  type EtcdOptions as CoreOptions,
  createEtcd,
  createLeaseIds,
  type Etcd,
  type Member,
  type MemberStore,
} from "@leaderlab/etcd-core";
import type { Guard, Implementation } from "@leaderlab/rpc";
import { withAccessRules } from "../api/auth/access-rules.ts";
import type { ServerAuth } from "../api/auth/create-auth.ts";
import { defaultMaxRequestBytes } from "../api/listeners/listeners.ts";
import { createAllServices } from "../api/services/all-services.ts";
import { withLeaderRules } from "../api/services/leader-rules.ts";
import { computeContentLimit } from "../common/heap-limit.ts";
import type { MemberIdentity } from "../common/member-identity.ts";
import type { Consensus } from "../storage/consensus.ts";
import { createStore, type Store } from "../storage/store.ts";
import { createTicker, type Ticker } from "../storage/ticker.ts";
import type { EtcdOptions } from "./etcd-options.ts";

/** The dependencies that differ between a standalone server and a cluster member. */
export interface BackendDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly identity: MemberIdentity;
  readonly self: Member;
  /** The cluster's other initial members. Undefined for a standalone server. */
  readonly peers?: readonly Member[];
  /** Creates the `Consensus` through which requests reach the new core. */
  readonly connect: (core: ConnectedCore) => Consensus;
  /** Called when a committed write has exceeded a cluster member's quota. */
  readonly onFull?: () => void;
}

/** A new core, before any request has reached it. */
export interface ConnectedCore {
  readonly core: MemberStore;
  /** The core as wrapped by `EtcdOptions.wrapCore`. Requests must use this instead of `core`. */
  readonly observed: Etcd;
  readonly ticker: Ticker;
}

/** A store with etcd's services on top: the whole request path except for the listeners. */
export interface Backend {
  readonly store: Store;
  readonly services: readonly Implementation[];
  /** Checks that run before each call's handler. */
  readonly guards: readonly Guard[];
  readonly ticker: Ticker;
}

/** Creates an empty store and its services. It opens no socket, so it also runs in a simulation. */
export function createBackend(
  options: EtcdOptions,
  deps: BackendDeps & Pick<CoreOptions, "meter">,
  { tokens, passwords, callers, guards }: ServerAuth,
): Backend {
  const { maxRequestBytes = defaultMaxRequestBytes, mapClientUrls, electionTimeoutMs } = options;
  const { clock, identity } = deps;
  const core = createCore(options, deps, {
    onLoginsEnd: (userName) => tokens.invalidateTokens(userName),
    onLogin(userName, secret) {
      const { appliedIndex: raftIndex } = consensus.position;
      void tokens.assign({ userName, authRevision: core.auth.revision, raftIndex, secret });
    },
  });
  const { wrapCore = (plain: Etcd) => plain } = options;
  const observed = wrapCore(core);
  const ticker = createTicker(observed, clock);
  const consensus = deps.connect({ core, observed, ticker });
  const store = createStore({ core: observed, consensus, clock, ticker, identity, callers });
  const services = withAccessRules(
    createAllServices({ store, clock, maxRequestBytes, tokens, passwords, mapClientUrls }),
    store,
  );
  // A member that is behind would reject a token that another member has just issued.
  const catchUpWithToken: Guard = (call) =>
    callers.hasTokenAheadOf(call, consensus.position.appliedIndex, core.auth.revision)
      ? consensus.confirmRead()
      : undefined;
  return {
    store,
    services: withLeaderRules(services, consensus, clock, electionTimeoutMs),
    guards: consensus.isStandalone ? guards : [...guards, catchUpWithToken],
    ticker,
  };
}

function createCore(
  options: EtcdOptions,
  { clock, random, self: member, peers, meter, onFull }: BackendDeps & Pick<CoreOptions, "meter">,
  callbacks: Pick<CoreOptions, "onLoginsEnd" | "onLogin">,
): MemberStore {
  const { maxTxnOps, quotaBytes, maxLearners, minLeaseTtlSeconds } = options;
  const { watchProgressIntervalMs } = options;
  const startMs = options.seed === undefined ? clock.unixNow() : random.nextUint32();
  return createEtcd({
    ...callbacks,
    nowMs: clock.now(),
    member,
    nextLeaseId: createLeaseIds({ memberId: member.id, startMs }),
    maxMemoryBytes: computeContentLimit(options.members ?? 1),
    ...(peers && { peers }),
    ...(meter && { meter }),
    ...(onFull && { onFull }),
    ...(maxTxnOps !== undefined && { maxTxnOps }),
    ...(quotaBytes !== undefined && { quotaBytes }),
    ...(maxLearners !== undefined && { maxLearners }),
    ...(minLeaseTtlSeconds !== undefined && { minLeaseTtlSeconds }),
    ...(watchProgressIntervalMs !== undefined && { watchProgressIntervalMs }),
  });
}
