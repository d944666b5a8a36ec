import { createRealClock } from "@leaderlab/clock/real";
import { createCertificate } from "@leaderlab/rpc/certificate";
import { scryptKey } from "#crypto";
import { openLocalStore } from "../db/open-local-store.ts";
import { scratchDisk } from "../db/store-disk.ts";
import { diskFiles } from "./disk-files.ts";
import { connectEtcd } from "./etcd-connection.ts";
import type { HostEnvironment } from "./host-environment.ts";
import { isKeyPairError, startListeners } from "./listeners.ts";
import { type CreateCertificate, loadTlsFiles } from "./tls-files.ts";

/** Clients check a certificate against the real time, even if the node's clock was advanced. */
const createValidCertificate: CreateCertificate = (request) =>
  createCertificate({
    ...request,
    notBefore: Math.min(request.notBefore, createRealClock().unixNow()),
  });

/** The real machine. The TLS certificate is loaded or generated before any port opens. */
export const thisMachine: HostEnvironment & Required<Pick<HostEnvironment, "openLocalStore">> = {
  files: diskFiles,
  deriveKey: scryptKey,
  connectEtcd,
  openLocalStore,
  async openPorts(
    router,
    { config, clock, random, log, createCertificate: create = createValidCertificate },
  ) {
    const tls = await loadTlsFiles(config.tls, {
      clock,
      random,
      log,
      create,
      release: config.release,
    });
    return startListeners(router, {
      rpc: config.rpc.listeners,
      keepalive: config.rpc.keepalive,
      pings: config.rpc.pings,
      rest: config.rest.listeners,
      tls,
      restTls: config.rest.isTls,
      corsOrigins: config.rest.corsOrigins,
      wsPingIntervalMs: config.rest.wsPingIntervalMs,
      wsPongWaitMs: config.rest.wsPongWaitMs,
      httpHeaderTimeoutMs: config.rest.httpHeaderTimeoutMs,
      clock,
      log,
    }).catch((error) => {
      if (!isKeyPairError(error)) throw error;
      const { certPath, keyPath } = config.tls;
      throw new Error(
        `unable to load ${certPath} and ${keyPath}: ${error.message}. Delete both files to generate a new pair.`,
        { cause: error },
      );
    });
  },
};

/** Opens the database of a node in a temporary folder, which is written but never synced. */
export const openScratchStore: NonNullable<HostEnvironment["openLocalStore"]> = (config, deps) =>
  openLocalStore(config, deps, scratchDisk);
