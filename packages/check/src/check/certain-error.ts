import type { SourceText } from "../model/files/source-text.ts";
import type { Finding } from "../model/finding.ts";
import type { CheckSettings } from "./check-settings.ts";
import { withIncludedText } from "./included-sources.ts";
import { readIgnoreComments } from "./silence/ignore-comments.ts";
import { silenceFindings } from "./silence/silence-findings.ts";

/** Returns whether the findings of a proxy's file fail the check, whatever a run would show. */
export function hasCertainError(
  findings: readonly Finding[],
  source: SourceText,
  settings: CheckSettings,
): boolean {
  const { comments } = readIgnoreComments([source]);
  // Comments in included files are applied only later, and may silence a finding there.
  const hasComments = withIncludedText(source, settings).text.includes("leaderlab-ignore");
  return silenceFindings({ findings }, comments, settings.ignore).findings.some(
    ({ severity, position }) =>
      severity === "error" && (position?.file === source.file || !hasComments),
  );
}
