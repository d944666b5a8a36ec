import { statSync } from "node:fs";
import { createSecureContext } from "node:tls";
import { readFile } from "@leaderlab/files";
import { goQuote, goReadError } from "@leaderlab/golang";
import type { MuxTls } from "@leaderlab/rpc";
import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import type { Log } from "../../common/log.ts";
import type { TlsConfig } from "../config/etcd-config.ts";
import { openSslCiphers } from "./cipher-suites.ts";
import { createClientCheck } from "./verify-client.ts";

const versions = { "TLS1.2": "TLSv1.2", "TLS1.3": "TLSv1.3" } as const;

/**
 * Builds the TLS options for a client port. Throws FlagError with etcd's message if a file is
 * unusable. Mirrors: etcd TLSInfo.
 */
export function clientTls(config: TlsConfig, log: Log): MuxTls {
  const { certFile, keyFile } = config;
  if (certFile === "" || keyFile === "")
    throw new FlagError(configTexts.incompleteKeyPair(keyFile, certFile));
  const keyPair = createKeyPair(certFile, keyFile, log);
  checkClientPair(config);
  const names = config.allowedCommonNames;
  if (names.length > 0 && config.allowedHostnames.length > 0) {
    const texts = [names, config.allowedHostnames].map(
      (list) => `[${list.map(goQuote).join(" ")}]`,
    );
    throw new FlagError(configTexts.bothNamesAllowed(texts[0] ?? "", texts[1] ?? ""));
  }
  const requestsClientCert = config.clientCertAuth || config.trustedCaFile !== "";
  const ciphers = openSslCiphers(config.cipherSuites);
  return {
    ...keyPair.read(),
    refresh: keyPair.refresh,
    minVersion: toNodeVersion(config.minVersion) ?? "TLSv1.2",
    ...(config.maxVersion !== "" && { maxVersion: toNodeVersion(config.maxVersion) ?? "TLSv1.3" }),
    ...(ciphers !== undefined && { ciphers }),
    ...(requestsClientCert && { requestCert: true, refuse: createClientCheck(config) }),
    ...(config.trustedCaFile !== "" && { ca: readTlsFile(config.trustedCaFile) }),
  };
}

const toNodeVersion = (text: string) => versions[text as keyof typeof versions];

/** Validates --client-cert-file and --client-key-file. They are otherwise unused. */
function checkClientPair({ clientCertFile, clientKeyFile }: TlsConfig): void {
  if ((clientCertFile === "") !== (clientKeyFile === "")) {
    throw new FlagError(configTexts.incompleteClientKeyPair(clientKeyFile, clientCertFile));
  }
  if (clientCertFile !== "") readPair(clientCertFile, clientKeyFile);
}

interface KeyPair {
  readonly cert: Buffer;
  readonly key: Buffer;
}

/**
 * Loads a key pair that can be rotated while the server runs. The files are checked for changes
 * before each handshake. Mirrors: etcd TLSInfo.baseConfig GetCertificate.
 */
function createKeyPair(certFile: string, keyFile: string, log: Log) {
  const fingerprint = () =>
    [certFile, keyFile]
      .map((path) => statSync(path))
      .map((stats) => `${stats.mtimeMs}/${stats.size}/${stats.ino}`)
      .join();
  let pair = readPair(certFile, keyFile);
  let lastFingerprint = fingerprint();
  return {
    read: () => pair,
    refresh: (): KeyPair | undefined => {
      try {
        const currentFingerprint = fingerprint();
        if (currentFingerprint === lastFingerprint) return undefined;
        pair = readPair(certFile, keyFile);
        lastFingerprint = currentFingerprint;
        return pair;
      } catch (error) {
        const isMissing = (error as NodeJS.ErrnoException).code === "ENOENT";
        const reason = error instanceof FlagError ? error.message : goReadError(certFile, error);
        const description = isMissing
          ? "failed to find peer cert files"
          : "failed to create peer certificate";
        log("warn", description, { "cert-file": certFile, "key-file": keyFile, error: reason });
        throw new Error(reason);
      }
    },
  };
}

/** Reads a certificate and its key, and checks that they match. */
function readPair(certFile: string, keyFile: string): KeyPair {
  const pair = { cert: readTlsFile(certFile), key: readTlsFile(keyFile) };
  try {
    createSecureContext(pair);
  } catch (error) {
    throw new FlagError(describeKeyPairError(pair, error as Error));
  }
  return pair;
}

/** Returns Go's message for an invalid key pair. Mirrors: Go tls.X509KeyPair. */
function describeKeyPairError({ cert, key }: KeyPair, error: Error): string {
  const checkPem = (description: string, data: Buffer, type: RegExp) => {
    const text = data.toString("latin1");
    if (!text.includes("-----BEGIN "))
      return `tls: failed to find any PEM data in ${description.replace(/.* in /, "")}`;
    return type.test(text) ? undefined : `tls: failed to find ${description}`;
  };
  return (
    checkPem('"CERTIFICATE" PEM block in certificate input', cert, /BEGIN CERTIFICATE/) ??
    checkPem('PEM block with type ending in "PRIVATE KEY" in key input', key, /PRIVATE KEY/) ??
    (/mismatch/.test(error.message) ? "tls: private key does not match public key" : error.message)
  );
}

function readTlsFile(path: string): Buffer {
  try {
    return readFile(path);
  } catch (error) {
    throw new FlagError(goReadError(path, error));
  }
}

/** Formats the `tls-info` log field. Mirrors: etcd TLSInfo.String. */
export function describeTls(config: TlsConfig): string {
  return [
    `cert = ${config.certFile}`,
    `key = ${config.keyFile}`,
    `client-cert=${config.clientCertFile}`,
    `client-key=${config.clientKeyFile}`,
    `trusted-ca = ${config.trustedCaFile}`,
    `client-cert-auth = ${config.clientCertAuth}`,
    `crl-file = ${config.crlFile}`,
  ].join(", ");
}
