import { useRef } from "preact/hooks";
import {
  type FaultButton,
  findShortcut,
  listEtcdActions,
  listFaultButtons,
  listPostgresButtons,
  listResumeActions,
  listStartActions,
} from "../../src/available-actions.ts";
import { getFaultId } from "../../src/faults.ts";
import type { Action } from "../../src/run-link.ts";
import { describeFault } from "../../src/view/story.ts";
import { Button } from "../ui/button.tsx";
import { FaultForm } from "./fault-form.tsx";
import { Offer } from "./offer.tsx";
import type { RunSource } from "./run-source.ts";
import type { RunView } from "./use-run.ts";

/** The maximum number of buttons that start or unfreeze. A selected node always has its own. */
const maxRepairButtons = 3;

/** The actions that are available at the cursor. `onDone` is called when one has been chosen. */
export function FaultButtons({ view, onDone }: { view: RunView; onDone?: () => void }) {
  const { player, run, state, selected, onAction } = view;
  const heading = useRef<HTMLHeadingElement>(null);
  if (player.isPlaceholder) return null;
  const act = (action: Action) => {
    onDone?.();
    void onAction?.(action);
  };
  // Starting a node and undoing a fault remove their own button, so the focus moves to the heading.
  const repair = (action: Action) => {
    heading.current?.focus({ preventScroll: true });
    act(action);
  };
  const { buttons, repairs } = listButtons(view);
  return (
    <div class="offers">
      <h2 ref={heading} tabIndex={-1}>
        {describeActions(run)}
      </h2>
      {onAction && (
        <>
          {buttons.map((button, position) => (
            <ActionButton key={position} button={button} onAction={act} />
          ))}
          <details>
            <summary>More faults</summary>
            <FaultForm state={state} selected={selected} onAction={act} />
          </details>
          {repairs.map((button) => (
            <ActionButton key={button.action.on} button={button} onAction={repair} />
          ))}
        </>
      )}
      {state.faults.length > 0 && (
        <>
          <h3>Active faults</h3>
          <ul class="faults" data-part="faults">
            {state.faults.map(({ id, spec }) => (
              <li key={id} data-kind={spec.kind}>
                <span>{describeFault(spec)}</span>
                {onAction && (
                  <Button onClick={() => repair({ verb: "heal", on: getFaultId(spec) ?? id })}>
                    Undo
                  </Button>
                )}
              </li>
            ))}
          </ul>
        </>
      )}
      {onAction && player.isPast && (
        <p class="quiet">A change in the past starts a new run. This one is kept.</p>
      )}
    </div>
  );
}

/** Returns the buttons that break something and those that bring a process back, with their keys. */
function listButtons({ state, selected, shortcuts }: RunView) {
  const withKey = (button: FaultButton) => ({
    ...button,
    key: findShortcut(shortcuts, button.action),
  });
  const buttons = [
    ...listFaultButtons(state, selected),
    ...listEtcdActions(state),
    ...listPostgresButtons(state.postgresStatus),
  ].map(withKey);
  const rank = ({ action, key }: FaultButton) => 2 * Number(action.on === selected) + key.length;
  const repairs = listResumeActions(state)
    .filter(({ action }) => action.on !== selected)
    .concat(listStartActions(state))
    .map(withKey)
    .sort((a, b) => rank(b) - rank(a))
    .slice(0, maxRepairButtons);
  return { buttons, repairs };
}

function ActionButton(props: { button: FaultButton; onAction: (action: Action) => void }) {
  const { action, caption, effect, key, isDisabled } = props.button;
  // Unlike `disabled`, `aria-disabled` keeps the focus on the button that was just pressed.
  return (
    <Offer
      caption={caption}
      effect={effect}
      shortcut={key}
      data-deed={`${action.verb} ${action.on}`}
      aria-disabled={isDisabled}
      onClick={() => isDisabled || props.onAction(action)}
    />
  );
}

function describeActions({ player, canAct, isLive }: RunSource): string {
  if (player.isOffline) return "Controls are disabled until the lab is back";
  if (canAct) return player.isPast ? "Branch from here" : "Break something";
  return isLive ? "Go live to break things" : "Recording (read-only)";
}
