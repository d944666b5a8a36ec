import type { Terminal } from "../terminal/terminal.ts";

/** A status line that shows the current step. */
export interface Progress {
  show(step: string): void;
  /** Removes the line. */
  clear(): void;
}

const eraseLine = "\r\u001b[K";
const maxColumns = 78;

/** Creates a status line on standard error. It prints nothing unless standard error is a TTY. */
export function createProgress(terminal: Pick<Terminal, "isStderrTty" | "err">): Progress {
  if (terminal.isStderrTty !== true) return { show: () => {}, clear: () => {} };
  return {
    show: (step) => {
      // biome-ignore lint/suspicious/noControlCharactersInRegex: they must not reach the terminal.
      const sanitizedStep = step.replace(/[\u0000-\u001f\u007f-\u009f]/g, " ");
      const line =
        sanitizedStep.length > maxColumns
          ? `${sanitizedStep.slice(0, maxColumns - 1)}…`
          : sanitizedStep;
      terminal.err(`${eraseLine}${line}`);
    },
    clear: () => terminal.err(eraseLine),
  };
}
