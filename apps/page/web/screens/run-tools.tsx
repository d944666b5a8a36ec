import { type ComponentChildren, createPortal } from "preact";
import { useState } from "preact/hooks";
import type { QuestionWithRun } from "../../src/lessons/prompt.ts";
import type { Player } from "../player/player.ts";
import { Button } from "../ui/button.tsx";
import { FeedbackButton } from "../ui/feedback-button.tsx";
import { Menu } from "../ui/menu.tsx";
import { usePage } from "./page-context.ts";
import { QuizDialog } from "./quiz-dialog.tsx";
import { isSavedPage, type SavedRun } from "./save.ts";
import { SaveDialog } from "./save-dialog.tsx";
import { ShareDialog } from "./share-dialog.tsx";
import { copyLink, isLoopback } from "./share-link.ts";

/** A run, with whatever else is saved or shared along with its events. */
export interface SharedRun extends Omit<SavedRun, "events" | "safeguards"> {
  readonly player: Player;
  /** The URL fragment that opens it. Live and recorded runs have none. */
  readonly link?: string | undefined;
  readonly question?: QuestionWithRun | undefined;
}

interface RunToolsProps extends SharedRun {
  readonly hasQuiz?: boolean;
  /** Folds the buttons into a menu, and renders its further contents. */
  readonly more?: (close: () => void) => ComponentChildren;
}

type DialogName = "quiz" | "share" | "save";

/** The top bar's buttons for a run, and their dialogs. */
export function RunTools({ hasQuiz = false, more, ...run }: RunToolsProps) {
  const { player, link, ttlMs } = run;
  const { togglePresenting, showShortcuts } = usePage();
  const [dialog, setDialog] = useState<DialogName>();
  const onClose = () => setDialog(undefined);
  const { events, safeguards } = player;
  const saved = { events, safeguards, ttlMs, race: run.race, comparison: run.comparison };
  // Others cannot open a loopback address, so a file is offered instead.
  const prefersFile = isLoopback && player.events.length > 0;
  const renderButtons = (closeMenu?: () => void) => {
    const open = (name: DialogName) => () => {
      closeMenu?.();
      setDialog(name);
    };
    return (
      <>
        {hasQuiz && !isSavedPage && (
          <Button data-part="make-question" onClick={open("quiz")}>
            Turn this into a quiz
          </Button>
        )}
        {link && prefersFile && <Button onClick={open("share")}>Copy link</Button>}
        {link && !prefersFile && (
          <FeedbackButton run={() => copyLink(link)}>Copy link</FeedbackButton>
        )}
        {!isSavedPage && (
          <Button data-part="save" onClick={open("save")}>
            Save
          </Button>
        )}
        <Button data-part="present" onClick={togglePresenting}>
          Present
        </Button>
        <Button
          data-part="keys"
          onClick={() => {
            closeMenu?.();
            showShortcuts();
          }}
        >
          Shortcuts <kbd>?</kbd>
        </Button>
        {closeMenu && more?.(closeMenu)}
      </>
    );
  };
  // The top bar is hidden during a presentation, so the dialogs are not inside it.
  const dialogs =
    dialog &&
    {
      quiz: <QuizDialog player={player} ttlMs={ttlMs} link={link} onClose={onClose} />,
      share: (
        <ShareDialog
          title="Share this"
          link={link}
          getContent={() => run.question ?? saved}
          onClose={onClose}
        />
      ),
      save: (
        <SaveDialog run={saved} onQuiz={hasQuiz && (() => setDialog("quiz"))} onClose={onClose} />
      ),
    }[dialog];
  return (
    <>
      {more ? <Menu caption="More">{renderButtons}</Menu> : renderButtons()}
      {dialogs && createPortal(dialogs, document.body)}
    </>
  );
}
