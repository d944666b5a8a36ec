import { judgeDeployment } from "../findings/judge-deployment.ts";
import { type EmbeddedFile, embeddedFiles } from "../formats/embedded-files.ts";
import { fileKindOf } from "../formats/file-kinds.ts";
import type { Deployment } from "../model/deployment/deployment.ts";
import { isAboutLnd } from "../model/deployment/read-probe.ts";
import type { Linted, LintSettings } from "../model/file-kind.ts";
import { mentionsLnd } from "../model/files/mentions-lnd.ts";
import { SourceError } from "../model/files/source-error.ts";
import { SourcePositions } from "../model/files/source-positions.ts";
import type { SourceText } from "../model/files/source-text.ts";
import type { Edit, Finding, Notice, Position } from "../model/finding.ts";

/**
 * Judges the files that a YAML file contains, with positions in that file. Nothing of them is run: what starts them is
 * not known.
 */
export async function judgeEmbedded(
  source: SourceText,
  settings: LintSettings,
  { containers }: Deployment,
): Promise<Pick<Linted, "findings" | "notices" | "judged">> {
  // What a probe of the file runs has been judged as that probe.
  const known = containers.flatMap(({ probes }) => probes.map((one) => one.script?.text.text));
  const findings: Finding[] = [];
  const notices: Notice[] = [];
  const isInLndsFile = mentionsLnd(source.text);
  let judged = 0;
  for (const file of embeddedFiles(source)) {
    if (known.includes(file.text.text)) continue;
    const inner = { file: file.name, text: file.text.text, isInLndsFile };
    const deployment = read(inner, settings);
    if (deployment === undefined) continue;
    const found = within(file, inner, await judgeDeployment(deployment, settings));
    findings.push(...found.findings);
    notices.push(...found.notices);
    judged += found.judged;
  }
  return { findings, notices, judged };
}

/** What an embedded text says of a cluster; undefined when it is no file of a known kind, or not about lnd. */
function read(inner: SourceText, settings: LintSettings): Deployment | undefined {
  try {
    const kind = fileKindOf(inner);
    if (kind.name === "script" && !isAboutLnd(inner.text)) return undefined;
    return kind.read(inner, settings);
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}

/** What was found in an embedded file, as part of the file around it. */
function within({ name, text }: EmbeddedFile, inner: SourceText, linted: Linted) {
  const positions = new SourcePositions(inner);
  const rangeOf = (position: Position) => positions.offsetsOf(position);
  const placed = <Part extends { readonly position?: Position }>(part: Part): Part =>
    part.position === undefined
      ? part
      : { ...part, position: text.position(rangeOf(part.position)) };
  const findings = linted.findings
    // A chart's or a pod's nodes get their ids elsewhere: from flags, or from their own hostnames.
    .filter(({ rule, severity }) => rule !== "TIME002" || severity === "error")
    .map((finding): Finding => {
      const { edits, ...rest } = placed(finding);
      const moved = edits?.map((edit) => text.edit(rangeOf(edit.position), edit.text));
      const isWhole = moved?.every((edit): edit is Edit => edit !== undefined) === true;
      return { ...rest, subject: subjectOf(name, rest.subject), ...(isWhole && { edits: moved }) };
    });
  return { findings, notices: linted.notices.map(placed), judged: linted.judged };
}

const subjectOf = (name: string, subject: string) =>
  subject === name ? name : `${name}, ${subject}`;
