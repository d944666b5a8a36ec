import { useLayoutEffect, useRef } from "preact/hooks";
import { summarizeHarm } from "../../src/incident/analysis-progress.ts";
import { readIncidentLink, writeIncidentLink } from "../../src/incident/incident-input.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import type { Headline } from "../../src/view/headline.ts";
import { HeadlineBar } from "../screens/headline-bar.tsx";
import { Screen } from "../screens/screen.tsx";
import { copyLink } from "../screens/share-link.ts";
import { FeedbackButton } from "../ui/feedback-button.tsx";
import { useFields } from "../ui/use-fields.ts";
import { useWindowEvent } from "../ui/use-window-event.ts";
import { Rejections } from "./incident-advice.tsx";
import { CalculatedBounds, formatFrequency, HarmFigures } from "./incident-figures.tsx";
import { IncidentForm } from "./incident-form.tsx";
import { TrialResults } from "./trial-results.tsx";
import { type AnalysisResults, useAnalysis } from "./use-analysis.ts";

/** "Your cluster": simulates the user's settings in an incident, and suggests what helps most. */
export function IncidentScreen({ hash }: { hash: string }) {
  const [values, bind] = useFields(readIncidentLink(hash));
  const analysis = useAnalysis();
  const { incident, formValues, bounds } = analysis;
  const stage = useRef<HTMLElement>(null);
  const start = () => analysis.start(values);
  useWindowEvent(
    "keydown",
    ({ key, target }) => key === "Enter" && target === document.body && start(),
  );
  useLayoutEffect(() => {
    if (hash.includes("=")) start();
  }, [hash]);
  useLayoutEffect(() => {
    if (incident === "") return;
    history.replaceState(null, "", `#${writeIncidentLink(formValues)}`);
    stage.current?.firstElementChild?.scrollIntoView({ block: "center" });
  }, [incident, formValues]);
  const headline = buildHeadline(analysis);
  const tools = (
    <FeedbackButton run={() => copyLink(writeIncidentLink(values))}>Copy link</FeedbackButton>
  );
  return (
    <Screen name="Your cluster" layout="incident" title={headline.title} tools={tools}>
      <aside class="panel" aria-label="Settings">
        <IncidentForm bind={bind} refusal={analysis.refusal} onSubmit={start} />
      </aside>
      <main ref={stage} class="stage">
        <HeadlineBar headline={headline} />
        <div class="incident">
          {analysis.notes.map((note) => (
            <p key={note} class="problem">
              {note}
            </p>
          ))}
          <HarmFigures before={analysis.trials} after={analysis.suggestion?.trials} />
          {bounds && <CalculatedBounds {...bounds} />}
          {analysis.trials.length > 0 && <TrialResults analysis={analysis} />}
          <Rejections rejections={analysis.rejections} />
          <p class="quiet">
            Simulated as on Kubernetes: a node that exits is restarted, and every 2 s an invoice
            request goes to a node whose probe passes. Unless your probe says otherwise, it runs
            every 10 s and three failures take a node out of service.
          </p>
        </div>
      </main>
    </Screen>
  );
}

function buildHeadline({ trials, trialCount, activity, incident }: AnalysisResults): Headline {
  if (trials.length === 0) {
    return activity === ""
      ? {
          title: "What would an outage cost you?",
          detail: "Simulate it with your own settings.",
          isProblem: false,
        }
      : { title: "Simulating your outage…", detail: activity, isProblem: false };
  }
  const downtime = summarizeHarm(trials, "noInvoiceMs");
  const splitBrain = summarizeHarm(trials, "twoLeadersMs");
  const progress =
    trials.length < trialCount ? ` (${trials.length} of ${trialCount} runs so far)` : "";
  const detail = `When ${incident}${progress}.`;
  const sentences = [
    downtime.worstMs === Number.POSITIVE_INFINITY
      ? "Payments stay down until someone intervenes."
      : downtime.worstMs > 0 && `Up to ${formatDuration(downtime.worstMs)} of downtime.`,
    splitBrain.worstMs > 0 && `Split brain ${formatFrequency(splitBrain)}.`,
  ].filter((sentence) => sentence !== false);
  if (sentences.length > 0) return { title: sentences.join(" "), detail, isProblem: true };
  return { title: `Downtime ${formatFrequency(downtime)}.`, detail, isProblem: false };
}
