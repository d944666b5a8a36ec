import { useState } from "preact/hooks";
import { type NetworkSelection, resolveSelection } from "../../../src/develop/network-selection.ts";
import { useWindowSize } from "../../ui/use-size.ts";
import { type Report, useLabAction } from "../lab-action.tsx";
import { useLab } from "../use-lab.ts";

/** A form of the side panel, and the node that it is about. */
export type FormRequest =
  | { readonly form: "addNode" }
  | { readonly form: "openChannel"; readonly from: string; readonly to?: string }
  | { readonly form: "fund" | "removeNode"; readonly name: string };

/** Up to this width the panel is a bottom sheet. develop-panel.css has the same breakpoint. */
const maxSheetWidth = 1099;

/** What the user has asked the panel to show. */
interface PanelRequest {
  readonly content?: "connection" | "selection" | undefined;
  readonly selection?: NetworkSelection | undefined;
  readonly form?: FormRequest;
  /** The control that opened the form, which gets the focus back if the form is cancelled. */
  readonly opener?: HTMLElement | undefined;
}

export type Panel = ReturnType<typeof usePanel>;

/** The state of the side panel, which the graph and the lists also change. */
export function usePanel() {
  const { view } = useLab();
  const isSheet = useWindowSize().width <= maxSheetWidth;
  const action = useLabAction();
  const [requested, setRequested] = useState<PanelRequest>({});
  const show = (next: PanelRequest) => {
    action.clear();
    setRequested({ content: "selection", selection: requested.selection, ...next });
  };
  return {
    action,
    isSheet,
    requested,
    content: requested.content ?? (isSheet ? "nothing" : "selection"),
    selection: resolveSelection(view, requested.selection),
    show,
    select: (selection: NetworkSelection) => show({ selection }),
    showForm: (form: FormRequest) => show({ form, opener: document.activeElement as HTMLElement }),
    cancelForm: () => show({ opener: requested.opener }),
    /** Runs a form's command, then closes the form unless the user has moved on meanwhile. */
    async submit(command: () => Promise<Report>, selection = requested.selection) {
      if (!(await action.run(command))) return;
      setRequested((now) => (now === requested ? { content: "selection", selection } : now));
    },
  } as const;
}
