import { judgeDeployment } from "../findings/judge-deployment.ts";
import { fileKindOf, readsYaml } from "../formats/file-kinds.ts";
import type { FileKind, Linted, LintSettings } from "../model/file-kind.ts";
import { SourceError } from "../model/files/source-error.ts";
import { maxPlainChars, refuseLarge } from "../model/files/source-limit.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { judgeEmbedded } from "./judge-embedded.ts";

/** What judging a file needs besides the file. */
export interface LintFileSettings extends LintSettings {
  /** A kind's name; undefined: the first that recognises the file. */
  readonly kind?: string | undefined;
}

/** What was found in a file, and its detected kind. */
export interface LintedFile extends Linted {
  readonly kind: string;
}

/**
 * Reads a file and judges what it says, without running anything on this machine. Rejects with a SourceError when its
 * kind is unknown or it cannot be read.
 */
export async function judgeFile(
  source: SourceText,
  settings: LintFileSettings,
): Promise<LintedFile> {
  const kind = fileKindOf(source, settings.kind);
  if (source.isUtf16 === true && !readsYaml(kind)) {
    throw new SourceError(
      `${source.file} is UTF-16, which no program reads as a ${kind.name} file: save it as UTF-8`,
    );
  }
  if (!readsYaml(kind)) refuseLarge(source, maxPlainChars);
  return { kind: kind.name, ...(await judgeAs(kind, source, settings)) };
}

/** Judges a file of a known kind, with the files that it contains. */
async function judgeAs(
  kind: FileKind,
  source: SourceText,
  settings: LintSettings,
): Promise<Linted> {
  const deployment = kind.read(source, settings);
  const own = await judgeDeployment(deployment, settings);
  if (!readsYaml(kind)) return own;
  const inner = await judgeEmbedded(source, settings, deployment);
  return {
    ...own,
    findings: [...own.findings, ...inner.findings],
    notices: [...own.notices, ...inner.notices],
    judged: own.judged + inner.judged,
  };
}
