import { lndStates } from "@leaderlab/lnd-timing";
import {
  describeDifferences,
  readRunSettings,
  realRuns,
  reportFileName,
} from "../../src/course/real-runs.ts";
import { previewPageName } from "../../src/course/share-pages.ts";
import { isLoopback, shareLink } from "../screens/share-link.ts";
import { FeedbackButton } from "../ui/feedback-button.tsx";
import type { LessonSession } from "./lesson-session.ts";
import { Prose, Unbroken } from "./prose.tsx";
import { useStepLayout } from "./step-context.ts";

/** The lesson's idea, with whatever the layout would otherwise leave out of sight. */
export function Takeaway({ session: { lesson, run } }: { session: LessonSession }) {
  const layout = useStepLayout();
  const sum = layout === "strip" && run?.explanation?.sum;
  return (
    <div>
      <p class="idea">
        <Unbroken text={sum ? `${lesson.idea} ${sum}.` : lesson.idea} />
      </p>
      {layout === "phone" && lesson.evidence && (
        <div class="confirmed">{lesson.evidence.title}</div>
      )}
    </div>
  );
}

/** The sections of a lesson's text that accompany its verdict. The others follow the fix. */
export const verdictSections: readonly string[] = ["Why", "Reproduce it"];

/** Explains a lesson's answer, and says how it was confirmed on real lnd. */
export function Why({ session }: { session: LessonSession }) {
  const { lesson, idea, evidence, scenario } = session.lesson;
  const sum = session.run?.explanation?.sum;
  const [why, steps] = verdictSections.map((name) =>
    session.text.sections.find(({ title }) => title === name),
  );
  const realRun = realRuns.find((run) => run.lesson === lesson);
  const hash = `result=${lesson}`;
  return (
    <>
      {sum && (
        <p class="takeaway sum">
          <Unbroken text={sum} />
        </p>
      )}
      {evidence && (
        <div class="takeaway">
          <strong>{evidence.title}</strong>
          <p>
            <Unbroken text={evidence.text} />
          </p>
          {steps && (
            <details>
              <summary>{steps.title}</summary>
              <Prose blocks={steps.blocks} />
            </details>
          )}
        </div>
      )}
      {why && <Prose blocks={why.blocks} />}
      <ProbeTable session={session} />
      {realRun && (
        <div class="real-run">
          <a href={`#file=${reportFileName(realRun)}`}>Compare with a recording of real lnd</a>
          <p class="quiet">
            <Unbroken text={describeDifferences(realRun, readRunSettings(scenario))} />
          </p>
        </div>
      )}
      {previewPageName(hash) && !isLoopback && (
        <FeedbackButton run={() => shareLink(hash, idea)}>Share this result</FeedbackButton>
      )}
    </>
  );
}

/** The probe's result in each wallet state. */
export function ProbeTable({ session }: { session: LessonSession }) {
  const probe = session.displayedRun?.probe;
  if (probe === undefined) return null;
  return (
    <table class="probe">
      <caption>
        {session.phase === "repair" && "Last run: "}
        <code>{probe.command}</code>
      </caption>
      <tbody>
        {lndStates.map((state) => (
          <tr key={state}>
            <th scope="row">{state}</th>
            {probe.readyIn.includes(state) ? <td class="yes">passes</td> : <td>fails</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
