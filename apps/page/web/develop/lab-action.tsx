import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { toPageWords } from "../../src/develop/display-names.ts";
import { toSentence } from "../../src/view/to-sentence.ts";
import type { ApiError } from "../runs/lab-api.ts";
import { classes } from "../ui/classes.ts";
import { type Lab, useLab } from "./use-lab.ts";

/** A command's result. One that can go out of date is read from the lab, and is empty once it has. */
export type Report = string | ((lab: Lab) => string);

interface Outcome {
  readonly isBusy?: boolean;
  readonly report?: Report;
  readonly error?: ApiError | undefined;
  /** The lab's conditions just after the error, which is shown for as long as they last. */
  readonly conditions?: string | undefined;
}

/** The progress and result of what a card, form or row is doing. Each does one thing at a time. */
export interface LabAction {
  readonly isBusy: boolean;
  readonly error: ApiError | undefined;
  /** The last command's error or result, or an empty string. */
  readonly message: string;
  /** Runs a command, and resolves with whether it succeeded. */
  run(command: () => Promise<Report>): Promise<boolean>;
  /** Forgets the last result. A command that is still running will show its own. */
  clear(): void;
}

export function useLabAction(initialError?: ApiError): LabAction {
  const lab = useLab();
  const { conditions, refresh } = lab;
  const [outcome, setOutcome] = useState<Outcome>({ error: initialError, conditions });
  const { isBusy = false, report = "" } = outcome;
  const error = outcome.conditions === conditions ? outcome.error : undefined;
  const result = typeof report === "string" ? report : report(lab);
  const message = error
    ? toSentence(toPageWords(error.message, lab.connections), lab.parties)
    : result;
  const clear = () => setOutcome((current) => (current.isBusy ? current : {}));
  // A message that has gone must not return if the lab gets back to the same state.
  useLayoutEffect(() => {
    if (message === "" && (outcome.error || outcome.report)) clear();
    else if (outcome.error && !error) setOutcome({ report });
  }, [message, outcome]);
  return {
    isBusy,
    error,
    message,
    clear,
    async run(command) {
      if (isBusy) return false;
      setOutcome({ isBusy: true });
      const next: Outcome = await command().then(
        (report) => ({ report }),
        (error: ApiError) => ({ error, report: error.aftermath ?? "" }),
      );
      setOutcome({ ...next, conditions: await refresh() });
      return next.error === undefined;
    },
  };
}

/** An action's result as a status message. The children follow its text. */
export function ActionResult(props: { action: LabAction; children?: ComponentChildren }) {
  const { isBusy, message, error } = props.action;
  const text = isBusy ? "Working …" : message;
  return (
    <div role="status">
      {text !== "" && (
        <div class={classes("result", error && "problem")}>
          <p>{text}</p>
          {props.children}
          {error?.code && !text.includes(error.code) && (
            <span>
              {error.reason && "lnd’s code: "}
              <code>{error.code}</code>
            </span>
          )}
        </div>
      )}
    </div>
  );
}
