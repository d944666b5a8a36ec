import type { ProbeOutput } from "@leaderlab/check-shell/judge-in";
import { program } from "@leaderlab/text";
import { useState } from "preact/hooks";
import type { ProbePart } from "../../../src/mechanism/drawing/probe-parts.ts";
import type { ProbeRequest } from "../../../src/view/probe-request.ts";
import { usePage } from "../../screens/page-context.ts";
import { isSavedPage } from "../../screens/save.ts";
import { useLoading } from "../../screens/use-loading.ts";
import { asButton } from "../../ui/button.tsx";
import { PartDialog } from "./part-dialog.tsx";
import { ShownPart } from "./shown-part.tsx";

/** A node's readiness. A click runs its probe, except in a saved page, which has no shell. */
export function Probe({ part }: { part: ProbePart }) {
  const [isOpen, setOpen] = useState(false);
  const { node, text, command, state, routing } = part;
  const title = `Readiness probe of ${node}`;
  const button = { ...asButton(() => setOpen(true)), "aria-label": `${text}: ${title}` };
  // `grep -q` prints nothing, so the dialog also shows what grep was given.
  const query = command.match(/^([^|]+?)\s*\|\s*grep -q \w+$/)?.[1];
  return (
    <>
      <ShownPart
        {...(isSavedPage ? { "aria-hidden": true } : button)}
        as="span"
        part={part}
        class="probe-result"
      />
      {isOpen && (
        <PartDialog title={title} onClose={() => setOpen(false)}>
          <p>A node is ready if this command exits with 0. {routing}</p>
          <Transcript command={command} state={state} describe={describeVerdict} />
          {query && <p>What grep reads:</p>}
          {query && <Transcript command={query} state={state} />}
          <p class="quiet">
            This runs against a simulated node in the same state as {node}. To test your own probe,
            use <code>{program} check</code>.
          </p>
        </PartDialog>
      )}
    </>
  );
}

function describeVerdict({ exitCode, durationMs }: ProbeOutput): string {
  if (!Number.isFinite(durationMs)) return "The command hangs, so the probe times out and fails.";
  const delay = durationMs < 1000 ? "" : ` after ${Math.round(durationMs / 1000)} s`;
  return `Exit code ${exitCode}${delay}: the probe ${exitCode === 0 ? "passes" : "fails"}.`;
}

function Transcript(props: ProbeRequest & { describe?: (result: ProbeOutput) => string }) {
  const { command, state, describe } = props;
  const { simulation } = usePage();
  const { value, isLoading } = useLoading(
    () => simulation.request("probe", { command, state }).catch((error: Error) => error),
    `${state} ${command}`,
  );
  if (value instanceof Error) return <p role="alert">{value.message}</p>;
  const result = isLoading ? undefined : value;
  return (
    <div aria-live="polite">
      <pre>{`$ ${command}\n${result ? result.output.trimEnd() || "(no output)" : "Running …"}`}</pre>
      {result && describe && <strong>{describe(result)}</strong>}
    </div>
  );
}
