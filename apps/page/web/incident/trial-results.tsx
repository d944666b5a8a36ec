import { findWorstRun } from "@leaderlab/lnd-cluster/state";
import { useState } from "preact/hooks";
import type { Trial } from "../../src/incident/analysis-progress.ts";
import { writeTrialLink } from "../../src/incident/incident-input.ts";
import { Button } from "../ui/button.tsx";
import { IncidentAdvice } from "./incident-advice.tsx";
import { TrialBars } from "./trial-bars.tsx";
import { TrialLanes } from "./trial-lanes.tsx";
import type { Analysis } from "./use-analysis.ts";

/** The advice beside every trial's downtime, and the timeline of one trial, at first the worst. */
export function TrialResults({ analysis }: { analysis: Analysis }) {
  const { trials, trialCount, suggestion, formValues, incident } = analysis;
  const [chosen, setChosen] = useState<Trial>();
  const trial = chosen ?? findWorstRun(trials);
  if (trial === undefined) return null;
  const { phase } = trial;
  // A new tab keeps this analysis, which would otherwise start over after going back.
  const linkTo = (line?: string) => `#${writeTrialLink({ formValues, phase, line })}`;
  return (
    <>
      <div class="incident-card incident-advice">
        <IncidentAdvice analysis={analysis} />
        <TrialBars
          before={trials}
          after={suggestion?.trials}
          trialCount={trialCount}
          selected={trial}
          onChoose={(next) => setChosen(next === chosen ? undefined : next)}
        />
      </div>
      <div class="incident-card">
        <div class="incident-row">
          <h2>
            Run {phase + 1}
            {chosen === undefined && ", the worst"}
          </h2>
          <span class="incident-links">
            <a href={linkTo()} target="_blank" rel="noopener">
              Open in the player
            </a>
            {suggestion && (
              <a href={linkTo(suggestion.newLine)} target="_blank" rel="noopener">
                Open it with the change
              </a>
            )}
            <Button onClick={() => analysis.save(phase)}>Save as a scenario</Button>
          </span>
        </div>
        <p class="quiet">{describeConditions(trial)}</p>
        <TrialLanes incident={incident} before={trial} after={suggestion?.trials[phase]} />
      </div>
    </>
  );
}

const leaderTexts = {
  first: "lnd-1 has led since the cluster started",
  successor: "lnd-1 took over from another node earlier",
  starting: "lnd-1 is still taking over from another node",
} as const;

function describeConditions({ leader, hasClients }: Trial): string {
  const clients = hasClients
    ? "clients are calling"
    : "no client is calling, so downtime is the time without a serving node";
  return `${leaderTexts[leader]}, and ${clients}.`;
}
