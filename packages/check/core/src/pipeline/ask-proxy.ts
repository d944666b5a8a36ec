import { rm } from "node:fs/promises";
import { join } from "node:path";
import { detectFileKind } from "@leaderlab/check-formats";
import { type LintFileSettings, toRunnableSource } from "@leaderlab/check-lint";
import { Redactor, type SourceText } from "@leaderlab/check-model";
import { proxyEngines, proxyFormats, type RewriteTargets } from "@leaderlab/check-proxies";
import {
  findObstacle,
  ProxyError,
  placeholderTargets,
  RejectedConfigError,
  writeText,
  writeValidatedCopy,
} from "@leaderlab/check-proxy-runner";
import type { Clock } from "@leaderlab/clock";
import { requirePosix, UnsupportedPlatformError } from "@leaderlab/files/system";
import { createRunFolder } from "@leaderlab/lnd-node/run-folder";
import { createCertificate } from "@leaderlab/rpc/certificate";
import { findFreePort } from "@leaderlab/rpc/ports";
import { findProgramDirective, isEngine } from "./run-proxy.ts";

/** The result of an installed proxy's configuration test, such as `nginx -t`. */
export type ProxyAnswer =
  | { readonly status: "accepted" }
  | { readonly status: "refused" | "not-asked"; readonly reason: string };

/**
 * Runs a proxy's own configuration test. It tests a copy with placeholder hosts and certificates,
 * so it needs no privileges. Resolves with undefined if the file is not a proxy configuration.
 */
export async function askProxy(
  main: SourceText,
  settings: LintFileSettings,
  clock: Clock,
): Promise<ProxyAnswer | undefined> {
  const kind = detectFileKind(main, settings.kind).name;
  if (!(kind in proxyFormats)) return undefined;
  const notAsked = (reason: string) => ({ status: "not-asked", reason }) as const;
  if (!isEngine(kind)) return notAsked(`leaderlab does not run ${kind}`);
  const engine = proxyEngines[kind];
  const source = toRunnableSource(main, settings);
  if (source === undefined) return notAsked("it includes a file that is missing");
  if (findProgramDirective(source, kind) !== undefined) return notAsked("it runs a program");
  const obstacle = await findObstacle(engine, source);
  if (obstacle) return notAsked(obstacle);
  const folder = createRunFolder("proxy");
  try {
    requirePosix("running a proxy", "Test the file where the proxy runs.");
    await writeValidatedCopy(engine, source, await createTargets(folder, clock), clock);
    return { status: "accepted" };
  } catch (error) {
    if (!(error instanceof ProxyError || error instanceof UnsupportedPlatformError)) throw error;
    const redactor = new Redactor();
    redactor.learn(source);
    const reason = redactor.redact(error.message);
    return error instanceof RejectedConfigError ? { status: "refused", reason } : notAsked(reason);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function createTargets(folder: string, clock: Clock): Promise<RewriteTargets> {
  const { cert, key } = await createCertificate({
    curve: "P-256",
    hash: "SHA-256",
    name: [["CN", "localhost"]],
    dnsNames: ["localhost"],
    ipAddresses: ["127.0.0.1"],
    notBefore: clock.unixNow(),
    notAfter: clock.unixNow() + 3_600_000,
    keyUsage: ["digitalSignature", "certSign"],
    extendedKeyUsage: ["serverAuth"],
    serialNumber: new Uint8Array(16).fill(1),
  });
  const pem = writeText(join(folder, "proxy.pem"), cert + key);
  return {
    ...placeholderTargets,
    certificate: { cert: pem, key: pem, both: pem },
    nodeCertificates: pem,
    folder,
    freePort: () => findFreePort(),
  };
}
