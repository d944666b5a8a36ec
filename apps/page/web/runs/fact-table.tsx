import {
  type ComparisonReport,
  distanceFromRange,
  type FactRow,
  isDifferent,
  listFactRows,
} from "@leaderlab/experiments/comparison";
import { useState } from "preact/hooks";
import { formatDuration } from "../../src/view/format-time.ts";
import { Button } from "../ui/button.tsx";

/** Capitalizes a sentence, unless it starts with a name such as `lnd-1`. */
export function capitalize(text: string): string {
  return /^(the|invoices|final|most|exit|downtime|no|split|failed|all|other|nothing) /.test(
    `${text} `,
  )
    ? text.charAt(0).toUpperCase() + text.slice(1)
    : text;
}

/**
 * Each fact with its predicted range, its real value and its verdict. In a compact table, differences
 * come first and the other facts are behind a button.
 */
export function FactTable({ report, isCompact }: { report: ComparisonReport; isCompact: boolean }) {
  const [isExpanded, setExpanded] = useState(false);
  const all = listFactRows(report, " to ");
  const differences = all.filter(({ fact }) => isDifferent(fact));
  const others = all.filter(({ fact }) => !isDifferent(fact));
  const rows = isCompact ? [...differences, ...(isExpanded ? others : [])] : all;
  const label = differences.length > 0 ? `${others.length} other facts` : "facts";
  return (
    <section class="fact-table" aria-label="Facts">
      {rows.length > 0 && (
        <table>
          <thead>
            <tr>
              <th scope="col">Fact</th>
              <th scope="col">Predicted, range of {report.runs} runs</th>
              <th scope="col">Real</th>
              <th scope="col">Verdict</th>
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <Row key={row.fact.name} {...row} />
            ))}
          </tbody>
        </table>
      )}
      {isCompact && (
        <Button aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? "Hide" : "Show"} the {label}
        </Button>
      )}
    </section>
  );
}

function Row({ fact, predicted, real }: FactRow) {
  const distanceMs = isDifferent(fact) ? distanceFromRange(fact) : undefined;
  const distance =
    distanceMs !== undefined &&
    ` ${formatDuration(Math.abs(distanceMs))} ${distanceMs > 0 ? "above" : "below"} the range`;
  const verdict = { agrees: "✓ Agrees", differs: "≠ Differs", unmeasured: "–" }[fact.verdict];
  return (
    <tr class={fact.verdict}>
      <th scope="row">{capitalize(fact.name)}</th>
      <td data-label="Predicted">{predicted}</td>
      <td data-label="Real">{real}</td>
      <td>
        <strong>{distance ? `${verdict}:` : verdict}</strong>
        {distance}
      </td>
    </tr>
  );
}
