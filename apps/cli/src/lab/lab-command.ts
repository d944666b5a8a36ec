import type { Clock } from "@leaderlab/clock";
import type { Flags, FlagValues } from "../command-line/flag.ts";
import type { Style } from "../terminal/style.ts";
import type { LabApi } from "./lab-api.ts";

/** The input of a command. */
export interface LabCommandInput<FlagSet extends Flags> {
  readonly api: LabApi;
  readonly clock: Clock;
  readonly style: Style;
  /** The width of the terminal. Undefined if the output is piped. */
  readonly columns: number | undefined;
  /** The positional arguments. */
  readonly args: readonly string[];
  readonly flags: FlagValues<FlagSet>;
}

/** A command's result, both as JSON (for `--json`) and as text. */
export interface LabCommandResult {
  readonly json: unknown;
  readonly text: string;
  /** The exit code. Default: 0. */
  readonly code?: number;
}

/** A command that controls a running lab. */
export interface LabCommand<FlagSet extends Flags = Record<never, never>> {
  /** The positional arguments as shown in the usage line, such as `NODE`. */
  readonly form?: string;
  readonly about: string;
  readonly flags: FlagSet;
  /** Example arguments for the help text. */
  readonly examples: readonly string[];
  /** Text to print at the end of the help. */
  readonly notes?: string;
  /**
   * What to do if the lab in `--dir` is stopped: start it for the length of the command, or answer
   * from its folder. Default: fail.
   */
  readonly whenStopped?:
    | "start"
    | ((
        dir: string,
        input: Pick<LabCommandInput<FlagSet>, "args" | "flags" | "columns">,
      ) => LabCommandResult);
  /** Runs the command. Rejects with a UsageError or a LabError. */
  run(input: LabCommandInput<FlagSet>): Promise<LabCommandResult>;
}
