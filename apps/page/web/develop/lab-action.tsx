import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { ApiError } from "../runs/lab-api.ts";
import { classes } from "../ui/classes.ts";
import { useLab } from "./use-lab.ts";

interface Outcome {
  readonly isBusy?: boolean;
  /** The confirmation of the last command. */
  readonly message?: string;
  readonly error?: ApiError | undefined;
}

/** The progress and result of what a card, form or row is doing. Each does one thing at a time. */
export interface LabAction extends Outcome {
  /** Runs a command, which resolves with its confirmation. Resolves with whether it succeeded. */
  run(command: () => Promise<string>): Promise<boolean>;
  /** Forgets the last result. A command that is still running will show its own. */
  clear(): void;
}

export function useLabAction(initialError?: ApiError): LabAction {
  const { refresh } = useLab();
  const [outcome, setOutcome] = useState<Outcome>({ error: initialError });
  return {
    ...outcome,
    async run(command) {
      if (outcome.isBusy) return false;
      setOutcome({ isBusy: true });
      const result: Outcome = await command().then(
        (message) => ({ message }),
        (error: ApiError) => ({ error }),
      );
      await refresh();
      setOutcome(result);
      return result.error === undefined;
    },
    clear: () => setOutcome((current) => (current.isBusy ? current : {})),
  };
}

/** An action's result as a status message. The children follow its text. */
export function ActionResult(props: { action: LabAction; children?: ComponentChildren }) {
  const { isBusy, message, error } = props.action;
  const text = isBusy ? "Working …" : (error?.message ?? message);
  return (
    <div role="status">
      {Boolean(text) && (
        <div class={classes("result", error && "problem")}>
          <p>{text}</p>
          {props.children}
          {error?.code && <code>{error.code}</code>}
        </div>
      )}
    </div>
  );
}
