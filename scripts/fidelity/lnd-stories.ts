import { knownDifferences } from "../../test/conformance/stories/known-differences.ts";
import { readRecording } from "../../test/conformance/stories/recording.ts";
import { bulletList } from "../reference/markdown.ts";

/** Renders how many recorded steps are equal, and why the others differ. A test checks both. */
export function renderLndStories(): string {
  const stories = Object.keys(knownDifferences);
  const differences = Object.values(knownDifferences).flat();
  const total = stories.flatMap((name) => readRecording(name)).length;
  const equal = total - differences.flatMap(({ steps }) => steps).length;
  return `A story is a sequence of calls on three nodes, recorded on a real lnd network and replayed on leaderlab. A step is equal if its status, error
text and every field match, apart from random values and times. In ${stories.length} stories, **${equal.toLocaleString("en")} of ${total.toLocaleString("en")} steps are equal.** The others differ for these reasons:

${bulletList(differences.map(({ reason }) => reason))}`;
}
