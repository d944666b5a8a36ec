import {
  type ConfEntry,
  SourceError,
  SourcePositions,
  type SourceText,
  tryParse,
} from "@leaderlab/check-model";
import { ConfLineError, type ConfProblem, readConfLines } from "@leaderlab/lnd-timing";

/** Parses an lnd.conf as lnd does. Throws a SourceError for a line that lnd would reject. */
export function readConf(source: SourceText): readonly ConfEntry[] {
  const positions = new SourcePositions(source);
  try {
    return readConfLines(source.text).lines.map(
      ({ name, value, range, nameRange, valueRange }) => ({
        name,
        value,
        position: positions.between(...range),
        namePosition: positions.between(...nameRange),
        valuePosition: positions.between(...valueRange),
      }),
    );
  } catch (error) {
    if (!(error instanceof ConfLineError)) throw error;
    throw new SourceError(describeProblem(error.problem), positions.between(...error.range));
  }
}

/** Returns the options of every text that is a valid lnd.conf. */
export function readConfEntries(sources: readonly SourceText[]): readonly ConfEntry[] {
  const lndOptionLine = /^\s*(?:bitcoin|bitcoind|cluster|db|rpclisten|restlisten)[\w.-]*\s*=/m;
  return sources.flatMap((source) => {
    return tryParse(() => (lndOptionLine.test(source.text) ? readConf(source) : [])) ?? [];
  });
}

function describeProblem(problem: ConfProblem): string {
  switch (problem.kind) {
    case "section":
      return "this heading has no ]";
    case "emptySection":
      return "this heading is empty";
    case "noEquals":
      return "expected NAME=VALUE or [Section]";
    case "value":
      return `lnd cannot read this value: ${problem.message}`;
  }
}
