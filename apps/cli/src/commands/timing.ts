import type { SimulatedTimings } from "@leaderlab/cluster";
import { computeTimings, noticesInTime, type Suggestion } from "@leaderlab/cluster/timing";
import { defineCommand } from "../command-line/command-line.ts";
import { createStyle } from "../terminal/style.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { defaultSeeds, type TimingOptions, timingLine } from "../timing/timing-options.ts";
import { renderSuggestion, renderTimings } from "../timing/timing-table.ts";

/** `leaderlab timing`. Exits with 0, with 1 when a target cannot be met, with 2 for bad input. */
export const runTiming = defineCommand(timingLine, async (options, terminal) => {
  const answers = await answersTo(options, terminal);
  const { isJson } = options;
  if (isJson)
    terminal.out(
      `${JSON.stringify(answers.map((answer) => ({ version: 1, ...asJson(answer) })))}\n`,
    );
  else {
    const style = createStyle(terminal.hasColor);
    for (const { node, simulated, suggestion } of answers) {
      terminal.out(renderTimings(node, simulated, style));
      if (suggestion !== undefined) terminal.out(renderSuggestion(node, suggestion, style));
    }
  }
  return { code: answers.every(({ suggestion }) => suggestion?.isMet ?? true) ? 0 : 1 };
});

interface Answer {
  readonly node: TimingOptions["nodes"][number];
  readonly simulated: SimulatedTimings;
  readonly suggestion: Suggestion | undefined;
}

async function answersTo(
  { nodes, target, seeds }: TimingOptions,
  { clock }: Pick<Terminal, "clock">,
): Promise<readonly Answer[]> {
  const { simulateSuggestion, simulateTimings } = await import("@leaderlab/cluster");
  const hasTarget = Object.keys(target).length > 0;
  const beganMs = clock.now();
  const answers: Answer[] = [];
  for (const [index, node] of nodes.entries()) {
    const shareMs = (defaultSeeds.ms * (index + 1)) / nodes.length;
    const isOver = () => seeds === undefined && clock.now() - beganMs > shareMs;
    const extent = { seeds: seeds ?? defaultSeeds.most, isOver };
    answers.push({
      node,
      simulated: await simulateTimings(node.settings, extent),
      suggestion:
        hasTarget || !noticesInTime(node.settings)
          ? await simulateSuggestion(node.settings, target)
          : undefined,
    });
  }
  return answers;
}

/** JSON has no infinity: it becomes null. */
function asJson({ node, simulated, suggestion }: Answer) {
  const { name, settings } = node;
  return {
    name,
    settings,
    timings: computeTimings(settings),
    simulated,
    ...(suggestion !== undefined && { suggestion }),
  };
}
