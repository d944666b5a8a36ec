import { rmSync, writeFileSync } from "node:fs";
import { readFile } from "@leaderlab/files";
import { systemEnvironment } from "@leaderlab/lnd-node/environment";
import type { LncliMachine } from "../core/lncli-terminal.ts";
import { pemCertificates } from "./pem-certificates.ts";

/** The size limit for certificates, macaroons and backups, which also guards against /dev/zero. */
const maxFileBytes = 64 * 1024 * 1024;

/** The real file system and network. */
export const thisMachine: LncliMachine = {
  files: {
    read: (path) => readFile(path, maxFileBytes),
    write: (path, content, mode) => writeFileSync(path, content, { mode }),
    remove: (path) => rmSync(path),
  },
  environment: (variables) => systemEnvironment("lncli", variables),
  hasCertificate: (pem) => pemCertificates(pem).length > 0,
  loadConnect: async () => (await import("./connect.ts")).connect,
};
