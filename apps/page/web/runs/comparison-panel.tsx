import { formatSeconds } from "@leaderlab/clock";
import {
  type ComparedFact,
  formatComparison,
  formatMoment,
  formatMomentRange,
  isDifferent,
  toleranceNote,
} from "@leaderlab/experiments/comparison";
import { pluralize, program, quoteForShell } from "@leaderlab/text";
import { useMemo, useState } from "preact/hooks";
import { formatTime } from "../../src/view/format-time.ts";
import { measureHarm } from "../../src/view/harm.ts";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { CopyButton } from "../ui/copy-button.tsx";
import { Fact } from "../ui/fact.tsx";
import { HarmBars } from "../ui/harm-bars.tsx";
import { capitalize } from "./fact-table.tsx";
import type { OpenComparison } from "./open-comparison.ts";

const maxListedMoments = 100;
/** How many log lines are shown on each side of the cursor. */
const logContext = 8;
const timestamp = /^\d{4}-\S+ \S+ /;

interface ComparisonPanelProps {
  readonly comparison: OpenComparison;
  readonly lesson: string | undefined;
  readonly selected: string;
  /** Jumps to a moment, or to the point of alignment. */
  readonly onShow: (moment: ComparedFact | undefined) => void;
}

/** The moments of both runs, where they diverge, the real log, and what ran. */
export function ComparisonPanel(props: ComparisonPanelProps) {
  const { report, difference, getTime, originMs } = props.comparison;
  const { source, nodes, ttlMs } = report.scenario;
  const text = useMemo(() => formatComparison(report).join("\n"), [report]);
  const real =
    typeof difference?.real === "number" ? `at ${formatMoment(difference.real)}` : "never";
  return (
    <aside class="panel" aria-label="Explanation">
      {props.lesson && <a href={`#result=${props.lesson}`}>← Back to the lesson</a>}
      <h2>What happened</h2>
      {report.note && <p class="quiet">{report.note}</p>}
      <p class="moment-headings quiet" aria-hidden="true">
        <span />
        <span>Predicted</span>
        <span>Real</span>
      </p>
      <ComparedMoments {...props} />
      {difference && (
        <p class="problem">
          <strong>The runs diverge at {formatTime(getTime(difference), originMs)}. </strong>
          {capitalize(difference.name)}: {formatMomentRange(difference)} in the simulated runs, but{" "}
          {real} in the real one.
        </p>
      )}
      {report.missing.slice(1).map((doubt) => (
        <p key={doubt} class="problem">
          {capitalize(doubt)}
        </p>
      ))}
      <RealLog {...props} />
      <ComparedHarm {...props} />
      <h3>What ran</h3>
      <dl class="facts">
        <Fact name="Scenario">{source}</Fact>
        <Fact name="Cluster">
          {pluralize(nodes, "node")}, {formatSeconds(ttlMs)} lease
        </Fact>
        <Fact name="Predicted">{`${report.runs} runs, seeds 1 to ${report.runs}`}</Fact>
        <Fact name="Real">{report.programs}</Fact>
      </dl>
      <p class="quiet">
        {toleranceNote} One real run can contradict a prediction, but it can't prove one.
      </p>
      <p class="break">
        <CopyButton text={`${program} scenario run ${quoteForShell(source)} --real --compare`}>
          Copy the command
        </CopyButton>
        <CopyButton text={text}>Copy as text</CopyButton>
      </p>
    </aside>
  );
}

function ComparedHarm({ comparison: { predicted, real, originMs } }: ComparisonPanelProps) {
  const measure = ({ events, endMs }: typeof real) =>
    measureHarm(events, endMs, { sinceMs: originMs });
  const harms = useMemo(() => [measure(predicted), measure(real)] as const, [predicted, real]);
  return <HarmBars labels={["predicted", "real"]} harms={harms} />;
}

function ComparedMoments({ comparison, onShow }: ComparisonPanelProps) {
  const { report, player, originMs, difference, getTime } = comparison;
  const fault = player.actions.find(({ event }) => Math.abs(event.atMs - originMs) < 1);
  const rows = [
    undefined,
    ...report.moments.filter((moment, index) => index < maxListedMoments || moment === difference),
  ];
  const current = rows.findLastIndex((moment) => getTime(moment) <= player.cursorMs);
  return (
    <ol class="story compared-moments">
      {rows.map((moment, index) => {
        const differs = moment !== undefined && isDifferent(moment);
        const caption = moment
          ? capitalize(moment.name)
          : (fault?.caption ?? `The ${report.alignedAt}`);
        return (
          <li key={caption}>
            <Button
              class={classes(differs && "differs")}
              title={moment && `Predicted: ${formatMomentRange(moment)}`}
              aria-current={index === current ? "step" : undefined}
              onClick={() => onShow(moment)}
            >
              <span>{differs ? `≠ ${caption}` : caption}</span>
              <span>
                <span class="unseen"> predicted </span>
                {moment ? formatMoment(moment.typical) : "0 s"}
              </span>
              <span>
                <span class="unseen"> real </span>
                {moment ? formatMoment(moment.real) : "0 s"}
              </span>
            </Button>
          </li>
        );
      })}
    </ol>
  );
}

/** The selected node's log around the cursor. */
function RealLog({ comparison: { report, player, originMs }, selected }: ComparisonPanelProps) {
  const [isOpen, setOpen] = useState(false);
  const { log, real } = report;
  const lines = log.filter(({ node }) => node === selected);
  if (lines.length === 0) return null;
  const when = formatTime(player.cursorMs, originMs);
  const next =
    lines.findLastIndex(({ atMs }) => atMs <= player.cursorMs - originMs + real.originMs) + 1;
  const format = (from: number, to: number) =>
    lines
      .slice(Math.max(0, from), to)
      .map(
        ({ atMs, text }) => `${formatTime(atMs, real.originMs)} ${text.replace(timestamp, "")}\n`,
      )
      .join("");
  return (
    <>
      <Button class="wide" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {isOpen ? "Close" : "Open"} {selected}'s real log at {when}
      </Button>
      {isOpen && (
        <pre class="real-log">
          {format(next - logContext, next)}
          <mark>{`${when}\n`}</mark>
          {format(next, next + logContext)}
        </pre>
      )}
    </>
  );
}
