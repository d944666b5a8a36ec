import { tolerance } from "../../test/conformance/incidents/find-differences.ts";
import { knownDifferences } from "../../test/conformance/incidents/known-differences.ts";
import { readRecordings } from "../../test/conformance/incidents/recordings.ts";
import { codeList, table } from "./markdown.ts";

/** Renders how many incidents are predicted correctly, and those that differ. A test checks both. */
export function renderLndIncidents(): string {
  const total = readRecordings().size;
  const rows = Object.entries(knownDifferences).map(([name, cause]) => [codeList([name]), cause]);
  const summary = `An incident is a [scenario](../test/conformance/incidents/README.md) that was recorded twice on real lnd, etcd and Postgres. CI runs each in
memory. The prediction agrees if it matches a recording in each node's milestones (elected, serving, lost leadership, exit code), their times
(within ${tolerance.seconds} s or ${100 * tolerance.share} %), the final states, and which calls succeeded, for two of three seeds. **${total - rows.length} of ${total} agree.** The model was developed with these recordings,
so they are not a blind test. Ten more incidents were written by a model that had read only the manual and lnd's source. In their first run with
\`--real --compare\`, on lnd 0.21.99 and two cores, all ten agreed with the prediction.`;
  return rows.length === 0
    ? summary
    : `${summary}\n\n${table(["incident", "why it differs"], rows)}`;
}
