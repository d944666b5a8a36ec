import { RpcError } from "@leaderlab/rpc";
import type { LncliTerminal } from "./lncli-terminal.ts";
import { LncliError, lncliTexts } from "./lncli-texts.ts";

/**
 * Prompts the user as lncli does. A termination signal fails the prompt with `context canceled`.
 */
export class Prompt {
  readonly #terminal: LncliTerminal;
  readonly #signal: AbortSignal;

  constructor(terminal: LncliTerminal, signal: AbortSignal) {
    this.#terminal = terminal;
    this.#signal = signal;
  }

  /** Prints a line. */
  print(line = ""): void {
    this.#terminal.out(`${line}\n`);
  }

  /**
   * Prompts for a line and returns it without its line ending. Rejects with the LncliError `EOF` if
   * input ends first.
   */
  async ask(question: string): Promise<string> {
    this.#terminal.out(question);
    const line = (await this.readLine()).toString();
    return line.replace(/\r?\n$/, "");
  }

  /** Prompts until the answer is yes or no. End of input counts as no. */
  async confirm(question: string): Promise<boolean> {
    for (;;) {
      try {
        const answer = (await this.ask(`${question} (yes/no): `)).trim().toLowerCase();
        if (answer === "yes" || answer === "no") return answer === "yes";
      } catch (error) {
        if (error instanceof LncliError) return false;
        throw error;
      }
    }
  }

  /** Reads a line, including its line ending, without prompting. Rejects like `ask`. */
  async readLine(): Promise<Buffer> {
    const line = await this.#orCanceled(this.#terminal.input.readLine(this.#signal));
    if (line.at(-1) !== lineFeed) throw new LncliError(lncliTexts.endOfInput);
    return line;
  }

  /**
   * Prompts for a password without echoing it. Rejects with an LncliError if input is not a
   * terminal.
   */
  async askHidden(question: string): Promise<Buffer> {
    this.#terminal.out(question);
    const { input } = this.#terminal;
    try {
      if (!input.isTerminal) throw new LncliError(lncliTexts.noTerminal);
      const password = await this.#orCanceled(input.readHiddenLine(this.#signal));
      if (password === undefined) throw new LncliError(lncliTexts.endOfInput);
      return password;
    } finally {
      this.print();
    }
  }

  async #orCanceled<T>(pendingRead: Promise<T>): Promise<T> {
    try {
      return await pendingRead;
    } catch (error) {
      if (this.#signal.aborted) throw new RpcError("CANCELLED", lncliTexts.canceled);
      throw error;
    }
  }
}

const lineFeed = 0x0a;

/**
 * Prompts for a new password until it passes `validate` and is confirmed. With `isOptional`, an
 * empty password is accepted without confirmation. Mirrors: lncli capturePassword.
 */
export async function askNewPassword(
  prompt: Prompt,
  question: string,
  options: {
    readonly isOptional?: boolean;
    readonly validate?: (password: Buffer) => string | undefined;
  } = {},
): Promise<Buffer> {
  for (;;) {
    const password = await prompt.askHidden(question);
    if (password.length === 0 && options.isOptional === true) return password;
    const error = options.validate?.(password) ?? (await confirm(prompt, password));
    if (error === undefined) return password;
    prompt.print(error);
    prompt.print();
  }
}

async function confirm(prompt: Prompt, password: Buffer): Promise<string | undefined> {
  const confirmation = await prompt.askHidden("Confirm password: ");
  return confirmation.equals(password) ? undefined : lncliTexts.passwordMismatch;
}
