import type { Clock, Random } from "@leaderlab/clock";
import { goDirOfPath } from "@leaderlab/golang";
import type { Call } from "@leaderlab/rpc";
import type { LndConfig } from "../config/lnd-config.ts";
import { EtcdReadError } from "../db/etcd-store.ts";
import { DatabaseError, type KeyValueStore } from "../db/key-value-store.ts";
import { LndError, macaroonReasons } from "../errors/index.ts";
import type { Files } from "../host/files.ts";
import { authorizeCall, authorizeMacaroon } from "../macaroon/authorize.ts";
import { bakeMacaroon, defaultRootKeyId } from "../macaroon/bake.ts";
import { type MacaroonFileName, macaroonFiles } from "../macaroon/macaroon-files.ts";
import type { Permission } from "../macaroon/permission.ts";
import { openRootKeys, type RootKeys } from "../macaroon/root-keys.ts";
import type { MiddlewareChain } from "../middleware/middleware-chain.ts";
import type { Opened } from "../wallet/wallet-loader.ts";

/** Bakes and checks the node's macaroons. Mirrors: lnd macaroons.Service. */
export interface MacaroonService {
  /** The response of InitWallet and ChangePassword. */
  readonly adminMacaroon: Buffer;
  /** Rejects with an LndError when the call's macaroon does not allow it. */
  check(call: Call): Promise<void>;
  readonly rootKeys: RootKeys;
  /**
   * Ends the service: from now on no macaroon can be checked. A stopping node does so before it closes its database.
   */
  lock(): void;
  /** A new macaroon, signed with the root key of an id; the key is created when it is missing. */
  bake(permissions: readonly Permission[], rootKeyId: string): Promise<Buffer>;
  /** Rejects with an LndError when a macaroon, given as bytes, does not permit all of these to the call's peer. */
  checkPermissions(
    macaroon: Buffer,
    wanted: { readonly permissions: readonly Permission[]; readonly path: string },
    call: Call,
  ): Promise<void>;
}

/** What the service needs. */
export interface MacaroonServiceParts {
  readonly store: KeyValueStore;
  readonly config: LndConfig["macaroons"];
  readonly clock: Pick<Clock, "unixNow">;
  readonly random: Random;
  readonly middleware: Pick<MiddlewareChain, "handlerOf">;
  readonly files: Pick<Files, "exists" | "makeFolder" | "write">;
}

/**
 * Opens the service: the root key comes from the replicated store, encrypted under the wallet, so that a macaroon of
 * one node is valid on the next leader. Missing macaroon files are written, unless the wallet was opened statelessly.
 */
export async function openMacaroonService(
  opened: Opened,
  parts: MacaroonServiceParts,
): Promise<MacaroonService> {
  const { config, clock, random } = parts;
  const rootKeys = await openRootKeys(opened, parts.store, random);
  const rootKey = await rootKeys.findOrMake(defaultRootKeyId);
  const bake = (name: MacaroonFileName) =>
    bakeMacaroon({ rootKey, permissions: macaroonFiles[name].permissions, random });
  if (config.isEnabled && !opened.statelessInit) writeFiles(parts, bake);
  const hasMiddleware = (caveat: string) => parts.middleware.handlerOf(caveat) !== undefined;
  let isLocked = false;
  const findRootKey = async (id: string) => {
    if (isLocked) throw new LndError("noRootKey", macaroonReasons.storeLocked);
    try {
      return await rootKeys.find(id);
    } catch (error) {
      throw error instanceof DatabaseError ? new LndError("noRootKey", reasonOf(error)) : error;
    }
  };
  return {
    adminMacaroon: bake("admin"),
    rootKeys,
    lock: () => {
      isLocked = true;
    },
    check: (call) =>
      authorizeCall(
        {
          path: call.method.path,
          macaroons: call.metadata("macaroon"),
          nowUnixMs: clock.unixNow(),
          peerIp: ipOf(call),
          hasMiddleware,
        },
        findRootKey,
      ),
    async bake(permissions, rootKeyId) {
      const key = await rootKeys.findOrMake(rootKeyId);
      return bakeMacaroon({ rootKey: key, rootKeyId, permissions, random });
    },
    checkPermissions: (macaroon, wanted, call) =>
      authorizeMacaroon(
        macaroon,
        { ...wanted, nowUnixMs: clock.unixNow(), peerIp: ipOf(call), hasMiddleware },
        findRootKey,
      ),
  };
}

/** When it cannot read a bucket, lnd's etcd driver reports it as missing. */
function reasonOf(error: DatabaseError): string {
  return error instanceof EtcdReadError ? macaroonReasons.bucketNotFound : error.message;
}

function ipOf({ peer }: Call): string {
  return peer.replace(/:\d*$/, "").replace(/^\[(.*)\]$/, "$1");
}

const fileNames = Object.keys(macaroonFiles) as MacaroonFileName[];

function writeFiles(
  { config, files }: Pick<MacaroonServiceParts, "config" | "files">,
  bake: (name: MacaroonFileName) => Buffer,
): void {
  const { paths } = config;
  for (const name of fileNames) {
    if (files.exists(paths[name])) continue;
    files.makeFolder(goDirOfPath(paths[name]));
    files.write(paths[name], bake(name), macaroonFiles[name].mode);
  }
}
