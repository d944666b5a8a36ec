import type { SimpleCommand } from "../../model/scripts/syntax.ts";
import type { ProgramEnd } from "../lab/played-node.ts";
import type { ProgramRun } from "./machine.ts";

/** What happened when a script was played. */
export interface ScriptRun extends ProgramEnd {
  /** `waiting`: it would run for as long as the node stays as it is. */
  readonly outcome: "ended" | "waiting";
  /** In the lab's time; infinite for one that waits. */
  readonly durationMs: number;
  /** The programs that it called, in their order. */
  readonly programs: readonly ProgramRun[];
  /** The commands of its text that ran, in the order in which each began last. */
  readonly commands: ReadonlySet<SimpleCommand>;
  /** Whether it asked lnd anything. */
  readonly asksLnd: boolean;
  /** Programs and servers whose result is not known and decides something, with where it calls them. */
  readonly unknown: ReadonlyMap<string, SimpleCommand | undefined>;
  /** The same for those whose output it used. */
  readonly unknownOutputs: ReadonlyMap<string, SimpleCommand | undefined>;
  /** Whether it did something with lncli's output. */
  readonly readsLncli: boolean;
  /** Whether it used the output of something unknown. */
  readonly usesUnknownOutput: boolean;
}
