import { knownDifferences } from "../../test/conformance/stories/known-differences.ts";
import { readRecording } from "../../test/conformance/stories/recording.ts";
import { codeList, table } from "./markdown.ts";

/** Renders each story's share of equal steps, and the steps that differ. A test checks both. */
export function renderLndStories(): string {
  const stories = Object.entries(knownDifferences);
  const figures = stories.map(([name, differences]) => {
    const total = readRecording(name).length;
    const equal = total - differences.flatMap(({ steps }) => steps).length;
    return [name, `${equal} of ${total} (${((100 * equal) / total).toFixed(1)} %)`];
  });
  const rows = stories.flatMap(([name, differences]) =>
    differences.map(({ steps, reason }) => [name, codeList(steps), reason]),
  );
  const summary = table(["story", "equal steps"], figures);
  return rows.length === 0
    ? summary
    : `${summary}\n\n${table(["story", "steps that differ", "reason"], rows)}`;
}
