import { hasPlaceholder } from "../../model/deployment/launch.ts";
import { isEnabled } from "../../model/deployment/lnd-settings.ts";
import type { Position } from "../../model/finding.ts";
import type { Infrastructure } from "../../model/route/infrastructure.ts";
import type { ClientAccess, ResolvedLink } from "../../model/route/resolved-route.ts";
import { coversHost, isInOtherNamespace, matchesHost, readDnsNames } from "./certificate-names.ts";
import { brokenLink, type Defect, soundLink, unknownLink } from "./create-link.ts";
import { describeAssumedWrite, type FileOrigin, findFileOrigin } from "./file-origin.ts";
import {
  expandPath,
  findOutlier,
  getEntry,
  getValue,
  locateOption,
  type Member,
} from "./members.ts";

interface KeyPair {
  readonly member: Member;
  readonly certPath: string;
  readonly keyPath: string;
  readonly cert: FileOrigin;
  readonly key: FileOrigin;
  /** Whether tlscertpath or tlskeypath is set but ignored, because lnddir is not the default. */
  readonly ignoresPaths: boolean;
}

const ifClientsVerify = { condition: "clients verify the certificate" };

function locateTlsOption(member: Member, option = "tlscertpath"): Position | undefined {
  const entry = [option, "tlscertpath", "tlskeypath"].map((name) => getEntry(member, name));
  return entry.find(Boolean)?.position ?? member.node.launch?.position ?? locateOption(member);
}

/** Finds the files that lnd uses. With a custom lnddir, it ignores tlscertpath and tlskeypath. */
function findKeyPair(member: Member, infrastructure: Infrastructure | undefined): KeyPair {
  const home = expandPath(member, "~/.lnd");
  const folder = expandPath(member, getValue(member, "lnddir") ?? home);
  // A custom image may run lnd as another user, whose default folder is /home/USER/.lnd.
  const isCustomImage = !/lightninglabs\//.test(member.node.launch?.image ?? "");
  const isDefault = folder === home || (isCustomImage && /^\/home\/[^/]+\/\.lnd$/.test(folder));
  const getPaths = (option: string, name: string) => {
    const configured = expandPath(member, getValue(member, option) ?? `${folder}/${name}`);
    return { configured, used: isDefault ? configured : `${folder}/${name}` };
  };
  const [cert, key] = [getPaths("tlscertpath", "tls.cert"), getPaths("tlskeypath", "tls.key")];
  const findOrigin = (path: string) => {
    const mounted = member.program?.mountPaths.find((item) => /^\/home\/[^/]+\/\.lnd\b/.test(item));
    const hasOtherHome = isCustomImage && mounted !== undefined && !member.env.has("HOME");
    const likelyPath =
      hasOtherHome && path.startsWith(home)
        ? path.replace(home, mounted.replace(/(\.lnd).*/, "$1"))
        : path;
    return findFileOrigin(member, likelyPath, infrastructure);
  };
  const ignoresPaths = cert.configured !== cert.used || key.configured !== key.used;
  const origins = { cert: findOrigin(cert.used), key: findOrigin(key.used) };
  return { member, certPath: cert.used, keyPath: key.used, ...origins, ignoresPaths };
}

/** Checks that clients which trust one leader's certificate also accept the next one's. */
export function resolveCertificateLink(
  members: readonly [Member, ...Member[]],
  infrastructure: Infrastructure | undefined,
  access: ClientAccess | undefined,
): ResolvedLink {
  const [first] = members;
  const position = locateTlsOption(first);
  const pairs = members.map((member) => findKeyPair(member, infrastructure));
  const fullyReadPairs = pairs.filter(({ member }) => member.unreadOptions !== "possible");
  const failure = fullyReadPairs
    .map((pair) => checkFiles(pair) ?? checkRefresh(pair))
    .find(Boolean);
  const isBehindTlsProxy = access?.terminatesTls === true && access.verifiesNodes !== true;
  if (failure !== undefined && !(isBehindTlsProxy && failure.uncertainty))
    return brokenLink("certificate", failure);
  if (isBehindTlsProxy) return soundLink("certificate", "the proxy's certificate", position);
  if (members.every((member) => getValue(member, "letsencryptdomain")))
    return soundLink("certificate", "a certificate from Let's Encrypt", position);
  const isKnown = (pair: KeyPair) =>
    identifyCertificate(pair) !== undefined &&
    (fullyReadPairs.includes(pair) || pair.cert.kind === "provided");
  const isAlone = members.length === 1 && pairs[0]?.cert.kind !== "provided";
  if (isAlone || !pairs.every(isKnown)) {
    // A file on a host counts as shared, like a Secret that is not in the checked files.
    if (first.program === undefined) {
      const assumption = "The files do not show that every host has the same tls.cert and tls.key.";
      return { ...soundLink("certificate", "certificate", position), assumption };
    }
    const advice = "Mount one tls.cert and tls.key on every node, and check the files that do so.";
    return unknownLink("certificate", "certificate", advice, position);
  }
  return compareCertificates(pairs, position, infrastructure, access);
}

/** Resolves the link when the origin of every node's certificate is known. */
function compareCertificates(
  pairs: readonly KeyPair[],
  position: Position | undefined,
  infrastructure: Infrastructure | undefined,
  access: ClientAccess | undefined,
): ResolvedLink {
  const members = pairs.map(({ member }) => member);
  const identities = new Map(pairs.map((pair) => [pair.member, identifyCertificate(pair)]));
  const { outlier, majority } = findOutlier(members, (member) => identities.get(member)) ?? {};
  const [outlierPair, majorityPair] = [outlier, majority].map((item) =>
    pairs.find(({ member }) => member === item),
  );
  const assumption = pairs
    .flatMap(({ cert, key }) => [cert, key])
    .map(describeAssumedWrite)
    .find(Boolean);
  if (outlierPair && majorityPair && [outlierPair, majorityPair].every(isSignedByCa))
    return { ...soundLink("certificate", "certificates from a CA", position), assumption };
  const isAllDifferent = new Set(identities.values()).size === members.length;
  // Certificates that were issued for each node are normally covered by the proxy's CA file.
  if (outlierPair && isAllDifferent && access?.terminatesTls && pairs.every(mayBeIssued)) {
    const advice = "The files do not show that the proxy trusts the certificate of every node.";
    return unknownLink("certificate", "the proxy's certificate", advice, position);
  }
  const defect =
    outlierPair && majorityPair
      ? explainDifferentCertificates(outlierPair, majorityPair, isAllDifferent, access)
      : pairs
          .map(
            (pair) => checkClients(pair, access, infrastructure) ?? checkEntryNames(pair, access),
          )
          .find(Boolean);
  return defect === undefined
    ? { ...soundLink("certificate", "one certificate", position), assumption }
    : brokenLink("certificate", defect);
}

const isSupplied = ({ kind }: FileOrigin) => kind === "provided" || kind === "written";
const getWriterText = (origin: FileOrigin) => (origin.kind === "written" ? origin.writer.text : "");
const generatesCertificate = (origin: FileOrigin) =>
  /\bopenssl +(?:req|x509)\b/.test(getWriterText(origin));

/** Returns whether a certificate may have been issued elsewhere, rather than generated by the deployment. */
function mayBeIssued({ member, cert }: KeyPair): boolean {
  if (cert.kind === "unknown") return getValue(member, "tlscertpath") !== undefined;
  return isSupplied(cert) && !generatesCertificate(cert);
}

const isSignedByCa = ({ cert }: KeyPair) =>
  (cert.kind === "provided" && cert.dnsNames !== undefined) || /\s-CA\s/.test(getWriterText(cert));

function identifyCertificate({ member, cert, key }: KeyPair): string | undefined {
  const { mount } = cert;
  const perNodeKey = `generated by ${member.name}`;
  if (cert.kind === "provided" && key.kind !== "missing")
    return cert.mount.text?.trim() || cert.mount.id;
  if (cert.kind === "written" && isSupplied(key)) {
    const isGeneratedInPod = member.pod.includes(cert.writer) && generatesCertificate(cert);
    if (!isGeneratedInPod) return `copied by ${cert.writer.container ?? "a service"}`;
  }
  if (mount?.kind === "volume" && mount.isShared) {
    const isKeyShared = key.mount?.kind === "volume" && key.mount.isShared;
    if (isSupplied(key)) return mount.id;
    return isKeyShared ? `${mount.id} ${key.mount?.id}` : perNodeKey;
  }
  return cert.kind === "unknown" && mount?.kind !== "volume" ? undefined : perNodeKey;
}

/** lnd generates a new pair unless it finds both files, and exits if it cannot write them. */
function checkFiles(pair: KeyPair): Defect | undefined {
  const { member, cert, key, certPath, keyPath, ignoresPaths } = pair;
  const missing = [cert, key].find((origin) => origin.kind === "missing");
  if (missing === undefined) return undefined;
  const isReadOnly = [cert, key].some(({ mount }) => mount?.kind !== "volume" && mount?.isReadOnly);
  // lnd generates a missing pair, which is no mistake unless the user meant to supply one.
  const canGenerate = !isReadOnly && missing.mount?.kind !== "absent";
  const expectsSuppliedPair = isSupplied(cert) || isSupplied(key) || ignoresPaths;
  if (canGenerate && !expectsSuppliedPair) return undefined;
  const [noun, path, option] =
    missing === cert ? ["certificate", certPath, "tlscertpath"] : ["key", keyPath, "tlskeypath"];
  if (ignoresPaths && !isReadOnly) {
    return {
      text: "a certificate for each node",
      member,
      message: `lnd ignores tlscertpath and tlskeypath when lnddir is set, and generates its own certificate at ${certPath}, which clients reject`,
      advice: `Mount the certificate and its key at ${certPath} and ${keyPath}.`,
      position: locateTlsOption(member, option),
      uncertainty: ifClientsVerify,
    };
  }
  const mountUncertainty = missing.mount?.kind === "volume" ? undefined : missing.uncertainty;
  const outcome = isReadOnly
    ? "exits because it cannot write a new pair to a read-only mount"
    : "generates a new pair, which clients reject";
  return {
    text: missing === cert ? "a missing certificate" : "a certificate without its key",
    member,
    message: `lnd finds no TLS ${noun} at ${path} (${missing.reason}), and ${outcome}`,
    advice: `Mount the shared ${noun} at ${path}${getValue(member, "lnddir") ? "" : `, or set ${option} to where it is mounted`}.`,
    position: locateTlsOption(member, option),
    uncertainty: isReadOnly ? mountUncertainty : ifClientsVerify,
  };
}

/** tlsautorefresh replaces a certificate unless its names and addresses are exactly those that lnd would use. */
function checkRefresh({ member, cert }: KeyPair): Defect | undefined {
  const isShared =
    isSupplied(cert) ||
    (cert.mount?.kind === "volume" && cert.mount.isShared && cert.mount.lifetime !== "host");
  if (!isEnabled(member, "tlsautorefresh") || !isShared) return undefined;
  // Certificates that lnd generates always include the name `bufconn`.
  const isFromLnd =
    cert.kind !== "provided" ||
    (cert.dnsNames ?? readDnsNames(cert.mount.text) ?? ["bufconn"]).includes("bufconn");
  if (isEnabled(member, "tlsdisableautofill") && isFromLnd) return undefined;
  const isReadOnly = cert.kind === "provided" && cert.mount.isReadOnly;
  return {
    text: "a certificate that lnd replaces",
    member,
    message: `with tlsautorefresh, each node finds the shared certificate outdated, since it does not have exactly that node's names and addresses, and ${isReadOnly ? "exits because it cannot delete the file" : "replaces it with one that clients reject"}`,
    advice: "Remove tlsautorefresh.",
    position: locateOption(member, "tlsautorefresh"),
    uncertainty: isReadOnly ? undefined : ifClientsVerify,
  };
}

function explainDifferentCertificates(
  outlier: KeyPair,
  majority: KeyPair,
  isAllDifferent: boolean,
  access: ClientAccess | undefined,
): Defect {
  const describe = ({ cert: { mount }, certPath }: KeyPair) =>
    mount === undefined || mount.kind === "absent"
      ? `generates its own certificate at ${certPath}`
      : `has its certificate ${mount.kind === "provided" ? "from" : "in"} ${mount.source}`;
  const isEverywhere =
    isAllDifferent && outlier.cert.kind !== "provided" && majority.cert.kind !== "provided";
  const cause = isEverywhere
    ? `each node generates its own TLS certificate, since they share none at ${outlier.certPath}`
    : `${outlier.member.name} ${describe(outlier)} and ${majority.member.name} ${describe(majority)}`;
  // If only some nodes are supplied a certificate, clients are certain to reject the others.
  const lacksSharedPair = (outlier.cert.kind === "missing") !== (majority.cert.kind === "missing");
  const outcome = access?.terminatesTls
    ? "the proxy rejects a new leader unless it trusts every node's certificate"
    : "clients that trust one leader reject the next";
  return {
    text: isEverywhere ? "a certificate for each node" : "different certificates",
    member: outlier.member,
    message: `${cause}, so ${outcome}`,
    advice: `Mount the same certificate and key on every node, at ${outlier.certPath} and ${outlier.keyPath}.`,
    position: locateTlsOption(outlier.member),
    uncertainty: lacksSharedPair
      ? undefined
      : { condition: "clients verify the certificate, and are not given that of every node" },
  };
}

function listNames({ member, cert }: KeyPair): readonly string[] | undefined {
  if (cert.kind === "provided") return cert.dnsNames ?? readDnsNames(cert.mount.text);
  if (cert.kind === "written") {
    const names = [...getWriterText(cert).matchAll(/\bDNS(?::|\.\d+ *= *)([^\s,"']+)/g)];
    return names.length === 0 ? undefined : names.map(([, name = ""]) => name);
  }
  if (cert.kind === "unknown") return undefined;
  const extraDomains = member.entries.filter(({ name }) => name === "tlsextradomain");
  return ["localhost", ...extraDomains.map(({ value }) => value)];
}

function checkClients(
  pair: KeyPair,
  access: ClientAccess | undefined,
  infrastructure: Infrastructure | undefined,
): Defect | undefined {
  const { member, cert } = pair;
  const names = cert.kind === "provided" ? listNames(pair) : undefined;
  if (!names?.length || names.some(hasPlaceholder) || access?.terminatesTls) return undefined;
  const lncliCalls = (infrastructure?.programs ?? []).flatMap(({ subject, text, namespace }) => {
    const host = /--rpcserver[= ]["']?([\w.-]+)(?=[:"'\s]|$)/.exec(text)?.[1] ?? "";
    const isForEntry =
      access?.names.includes(host) &&
      (host.includes(".") || namespace === member.program?.namespace);
    return isForEntry && !/--insecure\b/.test(text) ? [{ subject, host, isVerified: true }] : [];
  });
  const client = [...lncliCalls, ...(access?.clients ?? [])].find(
    ({ host }) => !names.some((name) => matchesHost(name, host)),
  );
  if (client === undefined) return undefined;
  const { subject, host, isVerified } = client;
  // Helm renders the namespace as `default` until one is chosen at installation.
  const mayBeRenamed =
    /\.default\b/.test([host, ...names].join()) && access?.namespace === undefined;
  return {
    text: `a certificate that is not for ${host}`,
    member,
    message: `${subject} dials ${host}, but the TLS certificate is only valid for ${names.slice(0, 6).join(", ")}`,
    advice: `Issue the certificate for ${host} too.`,
    position: locateTlsOption(member),
    uncertainty:
      !isVerified || mayBeRenamed
        ? { condition: `that client verifies the name ${host}` }
        : undefined,
  };
}

function checkEntryNames(pair: KeyPair, access: ClientAccess | undefined): Defect | undefined {
  const names = listNames(pair);
  const isForeignService = (name: string) => isInOtherNamespace(name, access?.namespace);
  const dialed = access?.names.find(
    (host) => !names?.some(isForeignService) || host.endsWith(".svc"),
  );
  if (names === undefined || dialed === undefined || access?.terminatesTls) return undefined;
  // A public name may point to the entry through DNS records that are not in the files.
  const isPublic = (name: string) =>
    /\.[a-z]{2,}$/.test(name) &&
    !/\.svc\b/.test(name) &&
    /\..+\.|\.(?:com|net|org|io|internal|local|test|example)$/.test(name);
  const coversEntry = (name: string) =>
    !isForeignService(name) && access?.names.some((host) => coversHost(name, host));
  const mayBeDialed = (name: string) => hasPlaceholder(name) || isPublic(name) || coversEntry(name);
  if (names.some(mayBeDialed)) return undefined;
  const { member, cert } = pair;
  return {
    text: `a certificate that is not for ${dialed}`,
    member,
    message: `clients dial ${dialed}, but the TLS certificate is only valid for ${names.slice(0, 6).join(", ")}`,
    advice: isSupplied(cert)
      ? `Issue the certificate for ${dialed} too.`
      : `Set tlsextradomain=${dialed} on every node, and delete the old certificate.`,
    position: locateTlsOption(member, isSupplied(cert) ? undefined : "tlsextradomain"),
    uncertainty: { condition: `clients verify the name ${dialed}` },
  };
}
