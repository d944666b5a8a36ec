import { type HarmKind, harmKinds, harmWords } from "@leaderlab/lnd-cluster/state";
import type { HarmSummary, Rejection, Suggestion } from "../../src/incident/analysis-progress.ts";
import { Button } from "../ui/button.tsx";
import { CopyButton } from "../ui/copy-button.tsx";
import { formatFrequency, formatHarm } from "./incident-figures.tsx";
import type { Analysis } from "./use-analysis.ts";

/** The suggested change, its trade-offs, and how it was tested. */
export function IncidentAdvice({ analysis }: { analysis: Analysis }) {
  const { suggestion, suggestions, shown, activity, isComplete } = analysis;
  if (suggestion === undefined) {
    const advice =
      "Other TTLs and health checks either did no better or made split brain worse. To tune several settings together, run “leaderlab timing”.";
    return (
      <div>
        <h2>
          {isComplete ? "No safe one-line change helps" : "Looking for the change that helps most"}
        </h2>
        <p class="quiet" data-part="incident-status">
          {isComplete ? advice : activity}
        </p>
      </div>
    );
  }
  const { oldLine, newLine, limit, runsPerCheck, checkedIncidents } = suggestion;
  return (
    <div>
      <h2>{shown === 0 ? "This change helps most" : "This change also helps"}</h2>
      <p class="incident-diff">
        <del>− {oldLine}</del>
        <ins>+ {newLine}</ins>
      </p>
      <div class="incident-tradeoff" data-part="tradeoff">
        <Tradeoffs {...suggestion} />
      </div>
      <p data-part="limit">
        <strong>Limit:</strong> {limit}.
      </p>
      <p class="quiet">
        Split brain lasted no longer, in the worst run or in total, in {runsPerCheck} new runs of
        each of these incidents: {checkedIncidents.join("; ")}.
      </p>
      <p>
        <CopyButton text={newLine}>Copy the line</CopyButton>
        <Button onClick={analysis.tryAnother}>Try another</Button>
      </p>
      <p class="quiet" data-part="incident-status">
        {isComplete ? `Suggestion ${shown + 1} of ${suggestions.length}.` : activity}
      </p>
    </div>
  );
}

/** What gets worse, as one table for each kind of harm, so that each has a single unit. */
function Tradeoffs({ tradeoffs, needlessFailovers }: Suggestion) {
  if (tradeoffs.length === 0 && needlessFailovers === undefined)
    return <strong>No downside in the incidents below. Others were not tried.</strong>;
  const kinds = harmKinds.filter((kind) => tradeoffs.some((each) => each.kind === kind));
  return (
    <>
      <strong class="bad">Trade-off:</strong> {needlessFailovers ?? "some incidents get worse"}.
      {kinds.map((kind) => (
        <table key={kind}>
          <thead>
            <tr>
              <th scope="col">
                {kind === "twoLeadersMs" ? "Runs with" : "Worst"} {harmWords[kind].toLowerCase()} if
              </th>
              <th scope="col">Before</th>
              <th scope="col">After</th>
            </tr>
          </thead>
          <tbody>
            {tradeoffs
              .filter((each) => each.kind === kind)
              .map(({ incident, before, after }) => (
                <tr key={incident}>
                  <th scope="row">{incident}</th>
                  <td>{formatCell(kind, before)}</td>
                  <td>{formatCell(kind, after)}</td>
                </tr>
              ))}
          </tbody>
        </table>
      ))}
    </>
  );
}

function formatCell(kind: HarmKind, { worstMs, affectedRuns, runs }: HarmSummary): string {
  if (kind === "twoLeadersMs") return `${affectedRuns} of ${runs}`;
  return Number.isFinite(worstMs) ? `${(worstMs / 1000).toFixed(1)} s` : "forever";
}

/** The changes that would help in this incident, but make split brain worse. */
export function Rejections({ rejections }: { rejections: readonly Rejection[] }) {
  if (rejections.length === 0) return null;
  const describe = (harm: HarmSummary) =>
    harm.worstMs === 0
      ? formatFrequency(harm)
      : `${formatFrequency(harm)} (worst: ${formatHarm(harm.worstMs)})`;
  return (
    <div class="incident-card" data-part="rejections">
      <h2>Not recommended: these make split brain worse</h2>
      <ul>
        {rejections.map(({ newLine, incident, before, after }) => (
          <li key={newLine}>
            <code>{newLine}</code> If {incident}, split brain occurs {describe(after)} with it, and{" "}
            {describe(before)} without.
          </li>
        ))}
      </ul>
    </div>
  );
}
