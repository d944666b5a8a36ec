import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { type SavedRun, saveEvents, savePage, savePicture } from "./save.ts";

interface SaveDialogProps {
  readonly getRun: () => SavedRun;
  readonly onQuiz: (() => void) | false;
  readonly onClose: () => void;
}

/** Saves a run as a page, a picture or a timeline. */
export function SaveDialog({ getRun, onQuiz, onClose }: SaveDialogProps) {
  return (
    <Dialog label="Save" data-part="saving" onClose={onClose}>
      <h2>Save this run</h2>
      <form method="dialog">
        <button type="submit" value="page" onClick={() => savePage(getRun())}>
          A standalone HTML replay
        </button>
        <button type="submit" value="picture" onClick={savePicture}>
          The timeline as an SVG image
        </button>
        <button type="submit" value="events" onClick={() => saveEvents(getRun())}>
          The events, for leaderlab replay
        </button>
        {onQuiz && <Button onClick={onQuiz}>A quiz about this moment</Button>}
        <button type="submit" class="plain">
          Cancel
        </button>
      </form>
    </Dialog>
  );
}
