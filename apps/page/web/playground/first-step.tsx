import { findShortcut } from "../../src/available-actions.ts";
import { findLeasesAtRisk, suggestAction } from "../../src/playground/suggest-action.ts";
import { minLockedMs } from "../../src/view/lanes.ts";
import { FaultButtons } from "../runs/fault-buttons.tsx";
import type { RunView } from "../runs/use-run.ts";
import { Button } from "../ui/button.tsx";
import { Menu } from "../ui/menu.tsx";

/** The one filled button, which kills the leader or repairs the cluster, and the other faults. */
export function FirstStep({ view }: { view: RunView }) {
  const { state, player, run, shortcuts, onAction } = view;
  const suggestion = suggestAction(
    state,
    findLeasesAtRisk(player.history, player.cursorMs, run.ttlMs),
    player.history.at(player.cursorMs - minLockedMs),
  );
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
