import { type Clock, formatSeconds, parseDuration } from "@leaderlab/clock";
import type { TimelineEvent } from "@leaderlab/cluster-core";
import type { Scenario, ScenarioOutcome } from "@leaderlab/experiments";
import { longestWindowMs } from "@leaderlab/experiments/worst-case";
import { leaderDefaults } from "@leaderlab/lnd-timing";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { colorize, renderEvent } from "../terminal/event-line.ts";
import { formatJsonReport } from "../terminal/json-report.ts";
import { createStyle } from "../terminal/style.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { formatMissing, formatSplitBrain } from "../terminal/verdict-text.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import { formatEvidence, formatNotSimulated } from "./format-evidence.ts";
import { RunStory } from "./run-story.ts";

const defaultTtlMs = leaderDefaults.ttlSeconds * 1000;

/** What to print of a run. */
export interface PrintOptions {
  readonly scenario: Pick<Scenario, "title" | "ttl">;
  readonly isJson: boolean;
  readonly isVerbose: boolean;
}

/** Prints one run of a scenario as it happens: its story, every event, or JSON. */
export function createRunPrinter(
  { scenario, isJson, isVerbose }: PrintOptions,
  terminal: Terminal,
) {
  const style = createStyle(terminal.hasColor);
  const print = (text: string) => terminal.out(wrapColumns(text, terminal.columns));
  const story = new RunStory();
  return {
    title() {
      if (isJson) return;
      terminal.out(`${style.bold(wrapColumns(escapeStrings(scenario.title), terminal.columns))}\n`);
      const ttlMs = parseDuration(scenario.ttl) ?? defaultTtlMs;
      const remark = `The TTL is ${formatSeconds(ttlMs)} here. With lnd's default of ${formatSeconds(defaultTtlMs)}, a lease takes longer to expire.`;
      if (ttlMs < defaultTtlMs) print(`${style.dim(remark)}\n`);
    },
    event(event: TimelineEvent, clock: Clock) {
      if (isJson) return terminal.out(`${JSON.stringify(event)}\n`);
      const lines = story.tell(escapeStrings(event));
      if (isVerbose) return print(renderEvent(event, style, clock));
      const time = style.dim(formatSeconds(event.atMs, 1).padStart(9));
      for (const { words, tone } of lines) print(`${time}  ${colorize(words, tone, style)}\n`);
    },
    /** Prints the expectations that did not hold, or all of them, then any split brain and the verdict. */
    outcome(outcome: ScenarioOutcome, events: readonly TimelineEvent[], details?: object) {
      if (isJson)
        return terminal.out(formatJsonReport({ ...outcome, ...details }, outcome.verdict));
      const { verdicts, verdict, evidence, missing, notSimulated = [] } = escapeStrings(outcome);
      const lines = verdicts.flatMap(({ expectation, problem, missing }) => {
        if (problem !== undefined) return `  ${style.bad("broken")}  ${expectation}: ${problem}`;
        if (missing !== undefined) return `  unknown ${expectation}`;
        return isVerbose ? `  ${style.good("holds ")}  ${expectation}` : [];
      });
      const hint = isVerbose ? "" : style.dim(" --verbose lists every event and expectation.");
      const conclusion = {
        pass: [formatEvidence([evidence]), style.good("Every expectation held.") + hint],
        fail: [style.bad("Not every expectation held.") + hint],
        inconclusive: formatMissing(missing),
      }[verdict];
      const splitBrain = formatSplitBrain(longestWindowMs(events, "overlap", 0), story.mostServing);
      const harms = [...story.describeEnding(), ...splitBrain].map(style.bad);
      const caveats = formatNotSimulated(notSimulated);
      print(`\n${[...lines, ...harms, ...caveats, ...conclusion].join("\n")}\n`);
    },
  };
}
