import type { Clock, Random } from "@leaderlab/clock";
import { goDirOfPath } from "@leaderlab/golang";
import type { Call } from "@leaderlab/rpc";
import type { LndConfig } from "../config/lnd-config.ts";
import { EtcdReadError } from "../db/etcd-store.ts";
import { DatabaseError, type KeyValueStore } from "../db/key-value-store.ts";
import { LndError, macaroonReasons } from "../errors/index.ts";
import type { HostEnvironment } from "../host/host-environment.ts";
import { authorizeCall, authorizeMacaroon } from "../macaroon/authorize.ts";
import { bakeMacaroon, defaultRootKeyId, rootKeyBytes } from "../macaroon/bake.ts";
import { type MacaroonFileName, macaroonFiles } from "../macaroon/macaroon-files.ts";
import { openRootKeys, type RootKeys } from "../macaroon/root-keys.ts";
import type { MiddlewareChain } from "../middleware/middleware-chain.ts";
import type { Permission } from "../permissions/permission.ts";
import type { UnlockResult } from "../wallet/wallet-loader.ts";

/** Bakes and checks the node's macaroons. Mirrors: lnd macaroons.Service. */
export interface MacaroonService {
  /** The macaroon that InitWallet and ChangePassword return. */
  readonly adminMacaroon: Buffer;
  /** Rejects with an `LndError` unless the call's macaroon authorizes it. */
  check(call: Call): Promise<void>;
  readonly rootKeys: RootKeys;
  /**
   * Waits for the checks that are reading a root key, even those of cancelled calls, and then locks
   * the store. Later checks wait for that, and fail. Called before the database closes.
   */
  lock(): Promise<unknown>;
  /** Bakes a macaroon with the given root key, which is created if necessary. */
  bake(permissions: readonly Permission[], rootKeyId: string): Promise<Buffer>;
  /**
   * Rejects with an `LndError` unless a serialized macaroon grants all of the permissions to the
   * caller.
   */
  checkPermissions(
    macaroon: Buffer,
    required: { readonly permissions: readonly Permission[]; readonly path: string },
    call: Call,
  ): Promise<void>;
}

/** The dependencies of `openMacaroonService`. */
export interface MacaroonServiceDeps {
  readonly store: KeyValueStore;
  readonly config: LndConfig["macaroons"];
  readonly clock: Pick<Clock, "unixNow">;
  readonly random: Random;
  readonly middleware: Pick<MiddlewareChain, "findHandler">;
  /** @internal */
  readonly machine: Pick<HostEnvironment, "files" | "fixedRandom" | "onMacaroonsChanged">;
}

/**
 * Opens the macaroon service. The root key is stored encrypted in the shared database, so a
 * macaroon from one node stays valid on the next leader. Writes any missing macaroon files, unless
 * the wallet was unlocked with `stateless_init`.
 */
export async function openMacaroonService(
  unlockResult: UnlockResult,
  deps: MacaroonServiceDeps,
): Promise<MacaroonService> {
  const { clock, random } = deps;
  const { rootKeys, bake } = await openKeysAndFiles(unlockResult, deps);
  const hasMiddleware = (caveat: string) => deps.middleware.findHandler(caveat) !== undefined;
  const pendingReads = new Set<Promise<unknown>>();
  let locked: Promise<unknown> | undefined;
  const findRootKey = async (id: string) => {
    if (locked !== undefined) {
      await locked;
      throw new LndError("noRootKey", macaroonReasons.storeLocked);
    }
    const read = rootKeys.find(id);
    pendingReads.add(read);
    try {
      return await read;
    } catch (error) {
      throw error instanceof DatabaseError
        ? new LndError("noRootKey", describeDatabaseError(error))
        : error;
    } finally {
      pendingReads.delete(read);
    }
  };
  return {
    adminMacaroon: bake("admin"),
    rootKeys,
    lock: () => {
      locked ??= Promise.allSettled(pendingReads);
      return locked;
    },
    check: (call) =>
      authorizeCall(
        {
          path: call.method.path,
          macaroons: call.metadata("macaroon"),
          nowUnixMs: clock.unixNow(),
          peerIp: getPeerIp(call),
          hasMiddleware,
        },
        findRootKey,
      ),
    async bake(permissions, rootKeyId) {
      const key = await rootKeys.findOrCreate(rootKeyId);
      return bakeMacaroon({ rootKey: key, rootKeyId, permissions, random });
    },
    checkPermissions: (macaroon, required, call) =>
      authorizeMacaroon(
        macaroon,
        { ...required, nowUnixMs: clock.unixNow(), peerIp: getPeerIp(call), hasMiddleware },
        findRootKey,
      ),
  };
}

/** lnd's etcd driver reports a bucket that it cannot read as missing. */
function describeDatabaseError(error: DatabaseError): string {
  return error instanceof EtcdReadError ? macaroonReasons.bucketNotFound : error.message;
}

function getPeerIp({ peer }: Call): string {
  return peer.replace(/:\d*$/, "").replace(/^\[(.*)\]$/, "$1");
}

const fileNames = Object.keys(macaroonFiles) as MacaroonFileName[];

/** Opens the root keys, and writes the macaroon files that are missing. */
async function openKeysAndFiles(unlockResult: UnlockResult, deps: MacaroonServiceDeps) {
  const { config, random, machine } = deps;
  const { files, fixedRandom } = machine;
  const { isNew, statelessInit, removesMacaroons = false } = unlockResult;
  const fixedKey = isNew && fixedRandom?.("root key").nextBytes(rootKeyBytes);
  const options = { ...(fixedKey && { rootKey: Buffer.from(fixedKey) }), ...unlockResult };
  const rootKeys = await openRootKeys(options, deps.store, random);
  const rootKey = await rootKeys.findOrCreate(defaultRootKeyId);
  const bake = (name: MacaroonFileName) =>
    bakeMacaroon({
      rootKey,
      permissions: macaroonFiles[name].permissions,
      random: fixedRandom?.(`${name} macaroon`) ?? random,
    });
  const { paths, isEnabled } = config;
  const missing = fileNames.filter(
    (name) => isEnabled && !statelessInit && !files.exists(paths[name]),
  );
  for (const name of missing) {
    files.makeFolder(goDirOfPath(paths[name]));
    files.write(paths[name], bake(name), macaroonFiles[name].mode);
  }
  if (machine.onMacaroonsChanged && (removesMacaroons || missing.length > 0))
    await machine.onMacaroonsChanged(removesMacaroons);
  return { rootKeys, bake };
}
