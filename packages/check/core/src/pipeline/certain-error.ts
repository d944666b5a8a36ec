import {
  type CheckSettings,
  readIgnoreComments,
  silenceFindings,
  withIncludedText,
} from "@leaderlab/check-lint";
import type { Finding, SourceText } from "@leaderlab/check-model";

export const errorReason = "it has an error; correct that, and check again";

/** Returns whether a proxy configuration has an error that is not silenced, so that running it is pointless. */
export function hasCertainError(
  findings: readonly Finding[],
  source: SourceText,
  settings: CheckSettings,
): boolean {
  const { comments } = readIgnoreComments([source]);
  // An error in an included file may still be silenced, because that file's comments are applied later.
  const hasComments = withIncludedText(source, settings).text.includes("leaderlab-ignore");
  return silenceFindings({ findings }, comments, settings.ignore).findings.some(
    ({ severity, position }) =>
      severity === "error" && (position?.file === source.file || !hasComments),
  );
}
