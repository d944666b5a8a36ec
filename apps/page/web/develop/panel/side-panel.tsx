import { useLayoutEffect, useRef } from "preact/hooks";
import { Button } from "../../ui/button.tsx";
import { ActionResult } from "../lab-action.tsx";
import { useLab } from "../use-lab.ts";
import { ConnectionDetails, ConnectionSummary, type ConnectProps } from "./connection.tsx";
import { SelectionDetails } from "./details.tsx";
import { RequestedForm } from "./forms.tsx";
import type { Panel } from "./use-panel.ts";

const findSelected = () => document.querySelector<SVGElement>('.graph [aria-pressed="true"]');

/** The Develop view's panel: connection details, the selected node or channel, or a form. */
export function SidePanel({ panel, connect }: { panel: Panel; connect: ConnectProps }) {
  const { isOffline } = useLab();
  const { content, isSheet, requested } = panel;
  const contents = useRef<HTMLDivElement>(null);
  const toggle = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (requested.content === undefined) return;
    contents.current?.scrollTo(0, 0);
    if (requested.form !== undefined) return;
    // The sheet may have opened on top of the selection.
    findSelected()?.scrollIntoView({ block: "nearest" });
    const { opener } = requested;
    (opener?.isConnected ? opener : contents.current?.querySelector("h2"))?.focus();
  }, [requested]);

  const leave = () => {
    if (isSheet) panel.show({ content: undefined });
    (findSelected() ?? toggle.current)?.focus();
  };
  const onEscape = requested.form ? panel.cancelForm : leave;
  const isExpanded = content === "connection";
  const collapsed = isSheet ? undefined : "selection";
  return (
    <section
      class="inspector"
      aria-label="Details"
      data-content={content}
      onKeyDown={({ key }) => key === "Escape" && onEscape()}
    >
      <ConnectionSummary {...connect} isExpanded={isExpanded}>
        <Button
          ref={toggle}
          aria-expanded={isExpanded}
          onClick={() => panel.show({ content: isExpanded ? collapsed : "connection" })}
        >
          Details
        </Button>
      </ConnectionSummary>
      {/* While the lab is offline, no control is left by which the keyboard could scroll. */}
      <div ref={contents} class="contents" tabIndex={isOffline ? 0 : undefined}>
        {isExpanded && <ConnectionDetails {...connect} />}
        {content === "selection" && <SelectionDetails panel={panel} />}
        {requested.form && (
          <fieldset key={JSON.stringify(requested.form)} disabled={isOffline}>
            <RequestedForm request={requested.form} panel={panel} />
          </fieldset>
        )}
      </div>
      <footer>
        <ActionResult action={panel.action} />
        {isSheet && <Button onClick={leave}>Done</Button>}
      </footer>
    </section>
  );
}
