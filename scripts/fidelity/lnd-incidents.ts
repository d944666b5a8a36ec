import { tolerance } from "../../test/conformance/incidents/find-differences.ts";
import { knownDifferences } from "../../test/conformance/incidents/known-differences.ts";
import { readRecordings } from "../../test/conformance/incidents/recordings.ts";
import { bulletList } from "../reference/markdown.ts";

/** Renders how many incidents are predicted correctly, and those that differ. A test checks both. */
export function renderLndIncidents(): string {
  const total = readRecordings().size;
  const causes = Object.entries(knownDifferences).map(([name, cause]) => `\`${name}\`: ${cause}`);
  return `An incident is a scenario that was recorded twice on real lnd, etcd and Postgres. A prediction agrees if, for two of three seeds, it matches a
recording in each node's milestones (elected, serving, lost leadership, exit code), their times (within ${tolerance.seconds} s or ${100 * tolerance.share} %), the final states,
and which calls succeeded. **${total - causes.length} of ${total} agree.**

${bulletList(causes)}

The simulation was developed with these recordings, so they are not a blind test. Ten more incidents, written by a language model that had read
only the manual and lnd's source, all agreed in their first run of \`--real --compare\`, on lnd 0.21.99 and two cores.`;
}
