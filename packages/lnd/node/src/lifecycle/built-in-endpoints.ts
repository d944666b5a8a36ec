import type { Clock, Random } from "@leaderlab/clock";
import type { Call, Endpoint } from "@leaderlab/rpc";
import type { MacaroonPaths } from "../config/lnd-config.ts";
import type { LndRelease } from "../config/lnd-release.ts";
import type { DeriveKey } from "../crypto/derive-key.ts";
import type { Files } from "../host/files.ts";
import type { FixedRandom } from "../host/host-environment.ts";
import type { StateHub } from "../state/state-hub.ts";
import { createStateService } from "../state/state-service.ts";
import type { WalletLoader } from "../wallet/wallet-loader.ts";
import { createWalletUnlockerService } from "../wallet/wallet-unlocker.ts";
import { createVersionerService } from "./versioner.ts";

/** The dependencies of the built-in services. */
export interface BuiltInDeps {
  /** Returns the states that the State service reports to a call. */
  readonly getHub: (call: Call) => StateHub;
  readonly loader: WalletLoader;
  readonly macaroonPaths: MacaroonPaths;
  readonly release: LndRelease;
  readonly clock: Clock;
  readonly random: Random;
  readonly files: Files;
  readonly deriveKey: DeriveKey;
  readonly fixedRandom?: FixedRandom | undefined;
}

/** Returns the endpoints of the services that every node has: State, WalletUnlocker and Versioner. */
export function createBuiltInEndpoints(deps: BuiltInDeps): readonly Endpoint[] {
  return [
    createStateService(deps.getHub),
    createWalletUnlockerService(deps.loader, deps.macaroonPaths, deps),
    createVersionerService(deps.release),
  ].flatMap((service) => service.endpoints);
}
