import { findShortcut } from "../../src/available-actions.ts";
import type { SuggestedAction } from "../../src/playground/suggest-action.ts";
import { FaultButtons } from "../runs/fault-buttons.tsx";
import type { RunView } from "../runs/use-run.ts";
import { Button } from "../ui/button.tsx";
import { Menu } from "../ui/menu.tsx";

interface FirstStepProps {
  readonly view: RunView;
  readonly suggestion: SuggestedAction | undefined;
}

/** Says why the main button kills a node while etcd is down, and offers the repair all the same. */
export function DetourNotice({ view: { onAction }, suggestion }: FirstStepProps) {
  if (onAction === undefined || suggestion?.detour === undefined) return null;
  const { reason, repair } = suggestion.detour;
  return (
    <p class="lab-notice" role="status">
      {reason}
      <Button data-deed={repair.caption} onClick={() => onAction(repair.action)}>
        {repair.caption} anyway
      </Button>
    </p>
  );
}

/** The one filled button, which kills the leader or repairs the cluster, and the other faults. */
export function FirstStep({ view, suggestion }: FirstStepProps) {
  const { shortcuts, onAction } = view;
  if (onAction === undefined || suggestion === undefined) return null;
  const { action, caption, effect, isDisabled } = suggestion;
  const key = findShortcut(shortcuts, action);
  return (
    <div class="steps">
      <Menu caption="Other faults">{(close) => <FaultButtons view={view} onDone={close} />}</Menu>
      <Button
        class="main first-step"
        data-deed={`suggested ${action.verb} ${action.on}`}
        aria-disabled={isDisabled}
        onClick={() => isDisabled || onAction(action)}
      >
        {caption} {key && !isDisabled && <kbd>{key}</kbd>}
        {effect && <small>{effect}</small>}
      </Button>
    </div>
  );
}
