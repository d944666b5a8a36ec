import { type ComponentChildren, type ComponentProps, createPortal } from "preact";
import { useState } from "preact/hooks";
import type { QuestionWithRun } from "../../src/lessons/prompt.ts";
import type { Player } from "../player/player.ts";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { FeedbackButton } from "../ui/feedback-button.tsx";
import { Menu } from "../ui/menu.tsx";
import { usePage } from "./page-context.ts";
import { QuizDialog } from "./quiz-dialog.tsx";
import { isSavedPage, type SavedRun } from "./save.ts";
import { SaveDialog } from "./save-dialog.tsx";
import { ShareDialog } from "./share-dialog.tsx";
import { copyLink, isLoopback } from "./share-link.ts";

/** A run, with whatever else is saved or shared along with its events. */
export interface SharedRun extends Pick<SavedRun, "ttlMs" | "race" | "comparison"> {
  readonly player: Player;
  /** The URL fragment that opens it. Live and recorded runs have none. */
  readonly link?: string | undefined;
  readonly question?: QuestionWithRun | undefined;
}

interface RunToolsProps extends SharedRun {
  readonly hasQuiz?: boolean;
  readonly simulateTo?: ComponentProps<typeof QuizDialog>["simulateTo"];
  /** Renders further contents of the menu, which then also holds the buttons that share the run. */
  readonly more?: (close: () => void) => ComponentChildren;
}

type DialogName = "quiz" | "share" | "save";

const closeAnd = (closeMenu: (() => void) | undefined, action: () => void) => () => {
  closeMenu?.();
  action();
};

function toSavedRun({ player, ttlMs, race, comparison }: SharedRun): SavedRun {
  const { presentMs, cursorMs } = player;
  return { ...player.capture(ttlMs), position: { presentMs, cursorMs }, race, comparison };
}

/** The top bar's buttons for a run, and their dialogs. */
export function RunTools({ hasQuiz = false, simulateTo, more, ...run }: RunToolsProps) {
  const { player, link } = run;
  const { togglePresenting, showShortcuts } = usePage();
  const [dialog, setDialog] = useState<DialogName>();
  const onClose = () => setDialog(undefined);
  const getSaved = () => toSavedRun(run);
  // Others cannot open a loopback address, so a file is offered instead.
  const prefersFile = isLoopback && player.events.length > 0;
  const open = (name: DialogName, close?: () => void) => closeAnd(close, () => setDialog(name));
  const renderSharing = (closeMenu?: () => void) => (
    <>
      {link && prefersFile && <Button onClick={open("share", closeMenu)}>Copy link</Button>}
      {link && !prefersFile && (
        <FeedbackButton run={() => copyLink(link)}>Copy link</FeedbackButton>
      )}
      {!isSavedPage && (
        <Button data-part="save" onClick={open("save", closeMenu)}>
          Save
        </Button>
      )}
    </>
  );
  const renderMenu = (closeMenu: () => void) => (
    <>
      {more && renderSharing(closeMenu)}
      {hasQuiz && !isSavedPage && (
        <Button data-part="make-question" onClick={open("quiz", closeMenu)}>
          Turn this into a quiz
        </Button>
      )}
      <Button data-part="present" onClick={closeAnd(closeMenu, togglePresenting)}>
        Present
      </Button>
      <Button data-part="keys" onClick={closeAnd(closeMenu, showShortcuts)}>
        Shortcuts <kbd>?</kbd>
      </Button>
      {more?.(closeMenu)}
    </>
  );
  // The top bar is hidden during a presentation, so the dialogs are not inside it.
  const dialogs =
    dialog &&
    {
      quiz: <QuizDialog {...run} simulateTo={simulateTo} onClose={onClose} />,
      share: (
        <ShareDialog
          title="Share this"
          link={link}
          getContent={() => run.question ?? getSaved()}
          onClose={onClose}
        />
      ),
      save: (
        <SaveDialog
          getRun={getSaved}
          onQuiz={hasQuiz && (() => setDialog("quiz"))}
          onClose={onClose}
        />
      ),
    }[dialog];
  return (
    <>
      {!more && renderSharing()}
      <Menu caption="More" class={classes(!more && "desktop-tools")}>
        {renderMenu}
      </Menu>
      {dialogs && createPortal(dialogs, document.body)}
    </>
  );
}
