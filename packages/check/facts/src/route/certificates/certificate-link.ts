import type { ClientAccess, Infrastructure, Position, ResolvedLink } from "@leaderlab/check-model";
import { brokenLink, soundLink, unknownLink } from "../create-link.ts";
import { describeAssumedWrite } from "../file-origin.ts";
import { getValue, type Member } from "../members.ts";
import {
  findMismatch,
  findMissingFile,
  findRefresh,
  findWrongClientName,
  findWrongEntryName,
  type MismatchProblem,
} from "./certificate-problems.ts";
import { describeProblem, locateTlsOption } from "./describe-problem.ts";
import {
  findKeyPair,
  identifyCertificate,
  isDeclared,
  type KeyPair,
  mayBeIssued,
  mayBeSignedByScript,
} from "./key-pair.ts";

/** Checks that clients which trust one leader's certificate also accept the next one's. */
export function resolveCertificateLink(
  members: readonly [Member, ...Member[]],
  infrastructure: Infrastructure | undefined,
  access: ClientAccess | undefined,
): ResolvedLink {
  const [first] = members;
  const position = locateTlsOption(first);
  const pairs = members.map((member) => findKeyPair(member, infrastructure));
  const isHiddenByProxy = access?.terminatesTls === true && access.verifiesNodes !== true;

  const fileProblem = pairs
    .filter(hasOnlyKnownOptions)
    .map((pair) => findMissingFile(pair) ?? findRefresh(pair))
    .find(Boolean);
  if (fileProblem !== undefined) {
    const defect = describeProblem(fileProblem);
    // A proxy that accepts any certificate leaves only the defects that are certain to stop lnd.
    if (!isHiddenByProxy || defect.uncertainty === undefined)
      return brokenLink("certificate", defect);
  }
  if (isHiddenByProxy) return soundLink("certificate", "the proxy's certificate", position);
  if (members.every((member) => getValue(member, "letsencryptdomain")))
    return soundLink("certificate", "a certificate from Let's Encrypt", position);
  if (!canCompare(pairs)) return createUncheckedLink(first, position);

  const mismatch = findMismatch(pairs, access);
  if (mismatch !== undefined) return resolveMismatch(mismatch, pairs, position);

  if (access !== undefined && !access.terminatesTls) {
    const nameProblem = pairs
      .map(
        (pair) =>
          findWrongClientName(pair, access, infrastructure) ??
          findWrongEntryName(pair, access, members),
      )
      .find(Boolean);
    if (nameProblem !== undefined) return brokenLink("certificate", describeProblem(nameProblem));
  }
  const assumption = findAssumedWrite(pairs);
  return { ...soundLink("certificate", "one certificate", position), assumption };
}

const hasOnlyKnownOptions = ({ member }: KeyPair) => member.unreadOptions !== "possible";

/** Returns whether the files show where the certificate of every node comes from. */
function canCompare(pairs: readonly KeyPair[]): boolean {
  const isMounted = ({ cert }: KeyPair) => cert.kind === "provided";
  const isKnown = (pair: KeyPair) =>
    identifyCertificate(pair) !== undefined && (hasOnlyKnownOptions(pair) || isMounted(pair));
  // The files of a single node say nothing about the others, unless it mounts its certificate.
  return pairs.every(isKnown) && (pairs.length > 1 || pairs.every(isMounted));
}

function createUncheckedLink({ program }: Member, position: Position | undefined): ResolvedLink {
  // A file on a host counts as shared, like a Secret that is not in the checked files.
  if (program === undefined) {
    const assumption = "The files do not show that every host has the same tls.cert and tls.key.";
    return { ...soundLink("certificate", "certificate", position), assumption };
  }
  const advice = "Mount one tls.cert and tls.key on every node, and check the files that do so.";
  return unknownLink("certificate", "certificate", advice, position);
}

/** Different certificates break the link, unless a CA that the clients trust may have signed them. */
function resolveMismatch(
  mismatch: MismatchProblem,
  pairs: readonly KeyPair[],
  position: Position | undefined,
): ResolvedLink {
  const compared = [mismatch.pair, mismatch.majority];
  if (compared.every((pair) => isDeclared(pair) || mayBeSignedByScript(pair))) {
    const assumption = compared.every(isDeclared)
      ? findAssumedWrite(pairs)
      : "A script seems to sign each node's certificate, but the files do not show that it uses one CA for all of them.";
    return { ...soundLink("certificate", "certificates from a CA", position), assumption };
  }
  // Certificates that were issued for each node are normally covered by the proxy's CA file.
  if (mismatch.isAllDifferent && mismatch.isBehindTlsProxy && pairs.every(mayBeIssued)) {
    const advice = "The files do not show that the proxy trusts the certificate of every node.";
    return unknownLink("certificate", "the proxy's certificate", advice, position);
  }
  return brokenLink("certificate", describeProblem(mismatch));
}

function findAssumedWrite(pairs: readonly KeyPair[]): string | undefined {
  return pairs
    .flatMap(({ cert, key }) => [cert, key])
    .map(describeAssumedWrite)
    .find(Boolean);
}
