import {
  detectFileKind,
  type EmbeddedFile,
  embeddedFiles,
  hasShellShebang,
  maxEmbeddedFiles,
} from "@leaderlab/check-formats";
import {
  type Deployment,
  type Edit,
  type FileKind,
  type Finding,
  isAboutLnd,
  type Linted,
  type LintSettings,
  mentionsLnd,
  type Notice,
  type Position,
  SourceError,
  SourcePositions,
  type SourceText,
  startsWithin,
} from "@leaderlab/check-model";
import { proxyFormats } from "@leaderlab/check-proxies";
import { type Analysis, analyzeDeployment } from "../results/analyze-deployment.ts";
import { ruleTable } from "../rules/rule-table.ts";
import { toFinding } from "../rules/to-finding.ts";
import { getProxyId, listReadProxies, type ReadProxy } from "./unrun-proxies.ts";

/**
 * Lints the files embedded in a YAML file, such as those in a ConfigMap, and reports positions in
 * the outer file. Skips mounted files, which were already checked with their deployment.
 */
export async function lintEmbeddedFiles(
  source: SourceText,
  { facts: { settings, deployment }, isSingleNode = false, mounted = [] }: Analysis,
): Promise<EmbeddedResult & { readonly proxies: readonly ReadProxy[] }> {
  const { nodes = [] } = deployment;
  const findings: Finding[] = [];
  const notices: Notice[] = [];
  const proxies: ReadProxy[] = [];
  const isInLndsFile = mentionsLnd(source.text);
  let judged = 0;
  const files = embeddedFiles(source);
  // Without leader election, scripts do not have to handle standbys.
  const embeddedSettings = {
    ...settings,
    isSingleNode: settings.isSingleNode === true || isSingleNode,
  };
  for (const file of files) {
    const range = file.text.position([0, file.text.text.length]);
    if (mounted.some((position) => startsWithin(position, range))) {
      judged++;
      continue;
    }
    // If the file also has a deployment, a script that no probe runs is optional, as it is in a folder.
    const isInFolder = source.isInFolder === true || mounted.length > 0 || nodes.length > 0;
    const inner = {
      file: file.name,
      text: file.text.text,
      isEmbedded: true,
      isInLndsFile,
      isInFolder,
    };
    const linted = await lintEmbedded(inner, embeddedSettings, deployment);
    if (linted === undefined) continue;
    const isSilent = linted.judged + linted.notices.length === 0;
    if (isSilent && probeName.test(file.name) && !isRunByProbe(range, deployment)) {
      const message = `${file.name}, because no probe in this file runs it: check it with --role`;
      notices.push({ message, position: range });
    }
    const redacted = file.isSecret ? hideSecretContent(linted, file.name) : linted;
    const found = toOuterFile(file, inner, redacted);
    findings.push(...found.findings);
    notices.push(...found.notices);
    judged += found.judged;
    const positions = new SourcePositions(inner);
    for (const proxy of linted.proxies ?? []) {
      const position = file.text.position(positions.offsetsOf(proxy.position));
      // A run quotes the proxy, and no report may quote a Secret.
      const secret = file.isSecret && { kind: "secret" };
      proxies.push({ ...proxy, id: getProxyId(range), position, ...secret });
    }
  }
  if (files.length > maxEmbeddedFiles && isInLndsFile) {
    notices.push({
      message: `the embedded files beyond the limit of ${maxEmbeddedFiles}: split the file`,
      isUnjudged: true,
    });
  }
  return { findings, notices, judged, proxies };
}

/** Matches the names that scripts for probes usually have. */
const probeName = /probe|read(?:y|iness)|live|health/i;

const isRunByProbe = (range: Position, { containers }: Deployment) =>
  containers
    .flatMap(({ probes }) => probes)
    .some(({ script }) => script && startsWithin(script.text.position([0, 0]), range));

/** Returns whether a YAML file holds a script about lnd. */
export const embedsScript = (source: SourceText) =>
  embeddedFiles(source).some(
    ({ name, text: { text } }) =>
      isAboutLnd(text) && (/\.(?:ba)?sh$/.test(name) || hasShellShebang(text)),
  );

type EmbeddedResult = Pick<Linted, "findings" | "notices" | "judged"> & {
  readonly proxies?: readonly ReadProxy[];
};

/**
 * Returns undefined if the file's kind is unknown or it is not about lnd. The file may be unused,
 * so parts that cannot be checked only become notices, and do not count towards `judged`.
 */
async function lintEmbedded(
  inner: SourceText,
  settings: LintSettings,
  outer: Deployment,
): Promise<EmbeddedResult | undefined> {
  let kind: FileKind | undefined;
  try {
    kind = detectFileKind(inner);
    if (kind.name === "script" && !isAboutLnd(inner.text)) return undefined;
    const linted = await analyzeDeployment(kind.read(inner, settings), settings, outer);
    const { violations, notices, unjudged = [] } = linted;
    // A single unknown directive can affect all of a proxy's pools.
    const isUncertain = kind.name in proxyFormats && unjudged.length > 0;
    const judged = isUncertain ? 0 : Math.max(0, linted.judged - unjudged.length);
    const proxies = listReadProxies(inner, kind.name, linted.facts);
    return {
      findings: violations.map(toFinding),
      notices: [...notices, ...unjudged],
      judged,
      proxies,
    };
  } catch (error) {
    if (!(error instanceof SourceError)) throw error;
    if (kind === undefined || !mentionsLnd(`${inner.file} ${inner.text}`)) return undefined;
    const { message, position } = error;
    const notice: Notice = {
      message: `${inner.file}: ${message}`,
      ...(position && { position }),
      ...(kind.name in proxyFormats && { rule: "PROXY011" }),
    };
    return { findings: [], notices: [notice], judged: 0 };
  }
}

/** Hides the content of a file in a Secret, by replacing each message with the rule's generic text. */
function hideSecretContent(
  { findings, notices, judged }: EmbeddedResult,
  name: string,
): EmbeddedResult {
  const locate = (position: Position | undefined) =>
    `${position === undefined ? "" : `line ${position.line} of `}${name}, whose content is secret`;
  return {
    findings: findings.map((finding) => {
      const { title, advice } = ruleTable[finding.rule];
      const message = `${title} (${locate(finding.position)})`;
      return { ...finding, message, advice, subject: name };
    }),
    notices: notices.map(({ position, rule }) => ({
      message: locate(position),
      ...(rule === "PROXY011" && { rule }),
      ...(position && { position }),
    })),
    judged,
  };
}

/** Moves the positions of an embedded file's results to the file that contains it. */
export function toOuterFile(
  { name, text }: EmbeddedFile,
  inner: SourceText,
  linted: EmbeddedResult,
) {
  const positions = new SourcePositions(inner);
  const toRange = (position: Position) => positions.offsetsOf(position);
  const relocate = <Part extends { readonly position?: Position }>(part: Part): Part =>
    part.position === undefined
      ? part
      : { ...part, position: text.position(toRange(part.position)) };
  const findings = linted.findings.map((finding): Finding => {
    const { edits, ...rest } = relocate(finding);
    const outerEdits = edits?.map((edit) => text.edit(toRange(edit.position), edit.text));
    const areAllEditsMapped =
      outerEdits?.every((edit): edit is Edit => edit !== undefined) === true;
    return {
      ...rest,
      subject: qualifySubject(name, rest.subject),
      ...(areAllEditsMapped && { edits: outerEdits }),
    };
  });
  return { findings, notices: linted.notices.map(relocate), judged: linted.judged };
}

const qualifySubject = (name: string, subject: string) =>
  subject === name ? name : `${name}, ${subject}`;
