import { formatSeconds } from "@leaderlab/clock";
import { pluralize } from "@leaderlab/text";
import type { RaceFinding, RaceReport } from "../../src/scene/race-report.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import { Button } from "../ui/button.tsx";
import { CopyButton } from "../ui/copy-button.tsx";
import { focusOnMount } from "../ui/focus-on-mount.ts";
import { Offer } from "./offer.tsx";

const maxOutputLines = 6;
const maxListedFindings = 20;
const verdicts = {
  pass: { title: "Passed", tone: "right" },
  fail: { title: "Failed", tone: "wrong" },
  inconclusive: { title: "Inconclusive", tone: "quiet" },
} as const;
const statusIcons = {
  passed: { symbol: "✓", tone: "right" },
  failed: { symbol: "✕", tone: "wrong" },
  untested: { symbol: "?", tone: "quiet" },
} as const;

/** What was raced, the verdict, and a button for each finding. */
export function RaceSummary(props: { report: RaceReport; onShow: (finding: RaceFinding) => void }) {
  const { command, verdict, findings, ttlMs, copies, missing, fromMs, toMs } = props.report;
  const facts = [
    pluralize(copies.length, "copy", "copies"),
    ttlMs === null ? [] : `${formatSeconds(ttlMs)} TTL`,
    formatSeconds(toMs - fromMs, 0),
  ];
  const count = findings.filter(({ isAccepted }) => !isAccepted).length;
  const label = verdict && verdicts[verdict];
  return (
    <div class="race-summary">
      {command.length > 0 && <code>{command.join(" ")}</code>}
      <p class="quiet">{facts.flat().join(", ")}</p>
      <h2 ref={focusOnMount} tabIndex={-1}>
        {label && <span class={label.tone}>{label.title}: </span>}
        {pluralize(count, "finding")}
      </h2>
      {count === 0 && <p>No split brain in this run. That is not proof: try more seeds.</p>}
      {missing.map((text) => (
        <p key={text} class="quiet">
          {text}
        </p>
      ))}
      {findings.slice(0, maxListedFindings).map((finding) => (
        <Offer
          key={finding}
          caption={`${finding.title}, ${formatDuration(finding.toMs - finding.fromMs)}`}
          effect={finding.isAccepted ? "Tolerated" : "Jump to finding"}
          onClick={() => props.onShow(finding)}
        />
      ))}
    </div>
  );
}

export function RaceFaults({
  report,
  current,
  onShow,
}: {
  report: RaceReport;
  current: number;
  onShow: (index: number) => void;
}) {
  if (report.faults.length === 0) return null;
  return (
    <>
      <h3>Faults and their effects</h3>
      <ol class="race-faults">
        {report.faults.map(({ title, outcome, status, fromMs }, index) => {
          const { symbol, tone } = statusIcons[status] ?? statusIcons.untested;
          return (
            <li key={fromMs}>
              <Button
                class={status}
                aria-current={index === current ? "step" : undefined}
                onClick={() => onShow(index)}
              >
                <span class="number">{index + 1}</span>
                <span>{title}</span>
                <span class="quiet">{formatSeconds(fromMs, 1)}</span>
                <small>
                  <b class={tone} role="img" aria-label={`${status}:`}>
                    {symbol}
                  </b>{" "}
                  {outcome}
                </small>
              </Button>
            </li>
          );
        })}
      </ol>
    </>
  );
}

export function RaceReproduction({
  report: { reproduce, sufficientFaults },
}: {
  report: RaceReport;
}) {
  if (reproduce === "") return null;
  return (
    <>
      <h3>
        Reproduce it{" "}
        {sufficientFaults && <span class="quiet">{describeSufficient(sufficientFaults)}</span>}
      </h3>
      <pre>{reproduce}</pre>
      <CopyButton class="main wide" text={reproduce}>
        Copy command
      </CopyButton>
    </>
  );
}

/** The last lines that one copy of the raced program has printed. */
export function CopyOutput(props: { report: RaceReport; copy: string; untilMs: number }) {
  const lines = props.report.output
    .filter(({ copy, atMs }) => copy === props.copy && atMs <= props.untilMs)
    .slice(-maxOutputLines)
    .map(({ atMs, text }) => `${formatSeconds(atMs, 1)}  ${text}`);
  if (lines.length === 0) return null;
  return (
    <>
      <h3>Output of {props.copy}</h3>
      <pre>{lines.join("\n")}</pre>
    </>
  );
}

function describeSufficient(indexes: readonly number[]): string {
  const numbers = indexes.map((index) => index + 1).join(", ");
  if (indexes.length === 0) return "No fault is needed.";
  return indexes.length === 1
    ? `Fault ${numbers} alone is enough.`
    : `Faults ${numbers} are enough.`;
}
