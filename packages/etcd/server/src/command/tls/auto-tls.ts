import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { isIP } from "node:net";
import { dirname, join, resolve } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import { goErrorReason, goTexts } from "@leaderlab/golang";
import { createCertificate } from "@leaderlab/rpc/certificate";
import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import type { Log } from "../../common/log.ts";
import type { EtcdConfig, TlsConfig } from "../config/etcd-config.ts";

const dayMs = 86_400_000;

/** The dependencies for generating a certificate. */
export interface AutoTlsDeps {
  readonly clock: Pick<Clock, "unixNow">;
  readonly random: Random;
  readonly log: Log;
}

/**
 * Loads the --auto-tls certificate from the data directory, or generates and stores one. As in
 * etcd, it covers only the hosts of the listen URLs, so one for 0.0.0.0 can never be verified, and
 * client certificates are not requested. Rejects with FlagError. Mirrors: etcd transport.SelfCert.
 */
export async function makeAutoTls(config: EtcdConfig, deps: AutoTlsDeps): Promise<TlsConfig> {
  try {
    return await loadOrCreateCertificate(config, deps);
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    deps.log("fatal", "failed to get client self-signed certs", { error: error.message });
    throw new FlagError(error.message, "logged");
  }
}

async function loadOrCreateCertificate(config: EtcdConfig, { clock, random, log }: AutoTlsDeps) {
  const { tls } = config;
  const folder = autoTlsFolder(config.dataDir);
  const [certFile, keyFile] = [resolve(folder, "cert.pem"), resolve(folder, "key.pem")];
  const withoutClientAuth = { ...tls, trustedCaFile: "", clientCertAuth: false, crlFile: "" };
  const autoTls: TlsConfig = {
    ...withoutClientAuth,
    certFile,
    keyFile,
    clientCertFile: certFile,
    clientKeyFile: keyFile,
    allowedHostnames: [],
    allowedCommonNames: [],
  };
  if (tls.selfSignedValidityYears === 0) {
    log("warn", "cannot generate cert", { error: configTexts.selfSignedValidity });
    throw new FlagError(configTexts.selfSignedValidity);
  }
  createDirectories(folder, log);
  if (existsSync(certFile) && existsSync(keyFile)) return autoTls;
  const notAfter = clock.unixNow() + tls.selfSignedValidityYears * 365 * dayMs;
  log("warn", "automatically generate certificates", {
    "certificate-validity-bound-not-after": new Date(notAfter).toISOString().replace("Z", "000Z"),
  });
  const urls = [...config.listenClientUrls, ...config.listenClientHttpUrls];
  const files = await createCertificate({
    curve: "P-521",
    hash: "SHA-512",
    name: [["O", "etcd"]],
    ...alternativeNames(urls.map((url) => url.host)),
    notBefore: clock.unixNow(),
    notAfter,
    keyUsage: ["digitalSignature", "keyEncipherment", "crlSign"],
    extendedKeyUsage: ["serverAuth"],
    serialNumber: random.nextBytes(16),
  });
  writeTlsFile(certFile, files.cert, 0o644);
  log("info", "created cert file", { path: certFile });
  writeTlsFile(keyFile, files.key, 0o600);
  log("info", "created key file", { path: keyFile });
  return autoTls;
}

/** Returns the directory of the --auto-tls certificate. Mirrors: etcd embed ClientSelfCert. */
function autoTlsFolder(dataDir: string): string {
  return join(dataDir, "fixtures", "client");
}

/**
 * Creates directories one by one, because Node's recursive mkdir can loop forever on paths such as
 * /proc.
 */
function createDirectories(folder: string, log: Log): void {
  const path = resolve(folder);
  const missingDirectories: string[] = [];
  for (let current = path; !existsSync(current); current = dirname(current))
    missingDirectories.unshift(current);
  for (const directory of missingDirectories) {
    try {
      mkdirSync(directory, { mode: 0o700 });
    } catch (thrown) {
      const error = goTexts.path("mkdir", directory, goErrorReason(thrown));
      log("warn", "cannot create cert directory", { error });
      throw new FlagError(error);
    }
  }
}

function writeTlsFile(path: string, pem: string, mode: number): void {
  try {
    writeFileSync(path, pem, { mode });
  } catch (error) {
    throw new FlagError(goTexts.path("open", path, goErrorReason(error)));
  }
}

function alternativeNames(hosts: readonly string[]) {
  const hostnames = hosts.map((host) => /^\[?(.*?)\]?(:\d*)?$/.exec(host)?.[1] ?? "");
  const names = [...new Set(hostnames.filter((host) => host !== ""))];
  return {
    dnsNames: names.filter((name) => isIP(name) === 0),
    ipAddresses: names.filter((name) => isIP(name) !== 0),
  };
}
