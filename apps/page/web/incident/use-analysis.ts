import { useState } from "preact/hooks";
import type {
  AnalysisProgress,
  Rejection,
  Suggestion,
  Trial,
} from "../../src/incident/analysis-progress.ts";
import type { Bounds } from "../../src/incident/calculate-bounds.ts";
import { exampleIncident, type IncidentInput } from "../../src/incident/incident-input.ts";
import { usePage } from "../screens/page-context.ts";
import { download } from "../screens/save.ts";

export type Refusal = Extract<AnalysisProgress, { kind: "refused" }>;

/** The results of an analysis so far. */
export interface AnalysisResults {
  readonly formValues: IncidentInput;
  /** An empty string until the worker has accepted the form. */
  readonly incident: string;
  readonly bounds?: Bounds | undefined;
  readonly refusal?: Refusal;
  readonly trialCount: number;
  readonly notes: readonly string[];
  readonly trials: readonly Trial[];
  readonly rejections: readonly Rejection[];
  readonly suggestions: readonly Suggestion[];
  /** The index of the suggestion on display. */
  readonly shown: number;
  /** What the worker is doing, or an empty string while it is idle. */
  readonly activity: string;
  /** Whether all suggestions have been found. */
  readonly isComplete?: boolean;
}

const noResults: AnalysisResults = {
  formValues: exampleIncident,
  incident: "",
  trialCount: 1,
  notes: [],
  trials: [],
  rejections: [],
  suggestions: [],
  shown: 0,
  activity: "",
};

export type Analysis = ReturnType<typeof useAnalysis>;

/** Analyzes an incident in the worker, up to one suggestion at a time. */
export function useAnalysis() {
  const { simulation } = usePage();
  const [results, setResults] = useState(noResults);
  const update = (changes: Partial<AnalysisResults>) =>
    setResults((last) => ({ ...last, ...changes }));
  const proceed = async (first: { readonly formValues?: IncidentInput }) => {
    update({ activity: "Starting…" });
    try {
      for (let request = first; ; request = {}) {
        const progress = await simulation.request("analyze", request);
        setResults((last) => ({ ...last, ...applyProgress(last, progress) }));
        if (["suggestion", "refused", "done"].includes(progress.kind)) return;
      }
    } catch (error) {
      setResults({ ...noResults, notes: [(error as Error).message] });
    }
  };
  return {
    ...results,
    suggestion: results.suggestions[results.shown],
    start(formValues: IncidentInput) {
      simulation.dropResponses();
      setResults({ ...noResults, formValues });
      // If the worker fails, the analysis reports that.
      simulation.request("bounds", { formValues }).then(
        (bounds) => update({ bounds }),
        () => {},
      );
      void proceed({ formValues });
    },
    tryAnother() {
      if (results.isComplete) update({ shown: (results.shown + 1) % results.suggestions.length });
      else if (results.activity === "") void proceed({});
    },
    /** Downloads a trial as a file that `leaderlab scenario run FILE --real` can confirm. */
    save(phase: number) {
      const link = { formValues: results.formValues, phase, line: undefined };
      simulation.request("trialFile", { link }).then(
        (text) => download(`run-${phase + 1}.yaml`, "application/yaml", text),
        ({ message }: Error) => update({ notes: [...results.notes, message] }),
      );
    },
  };
}

function applyProgress(
  { trials, trialCount, rejections, suggestions }: AnalysisResults,
  progress: AnalysisProgress,
): Partial<AnalysisResults> {
  switch (progress.kind) {
    case "begun":
      return { incident: progress.incident, trialCount: progress.count, notes: progress.notes };
    case "trial":
      return {
        trials: [...trials, progress.trial],
        activity: `Finished ${trials.length + 1} of ${trialCount} runs`,
      };
    case "rejection":
      return { rejections: [...rejections, progress.rejection] };
    case "working":
      return { activity: progress.caption };
    case "suggestion":
      return {
        suggestions: [...suggestions, progress.suggestion],
        shown: suggestions.length,
        activity: "",
      };
    case "refused":
      return { refusal: progress, activity: "" };
    case "done":
      return { isComplete: true, activity: "" };
  }
}
