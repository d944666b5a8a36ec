import type { ComponentChildren } from "preact";
import type { QuestionWithRun } from "../../src/lessons/prompt.ts";
import { Button } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { Dialog } from "../ui/dialog.tsx";
import { FeedbackButton } from "../ui/feedback-button.tsx";
import { type SavedRun, savePage } from "./save.ts";
import { copyLink, isLoopback } from "./share-link.ts";

interface ShareDialogProps {
  readonly title: string;
  readonly link?: string | undefined;
  /** Returns what the file contains. Without it, there is nothing to share. */
  readonly getContent?: () => SavedRun | QuestionWithRun;
  readonly onClose: () => void;
  readonly children?: ComponentChildren;
}

/** Offers a file and a link. The link comes first unless the page is on a loopback address. */
export function ShareDialog({ title, link, getContent, onClose, children }: ShareDialogProps) {
  const isLinkPublic = link !== undefined && !isLoopback;
  const isLinkLocal = link !== undefined && isLoopback;
  const save =
    getContent &&
    (() =>
      savePage(getContent()).then(
        () => "Saved",
        () => "Couldn't save: the server isn't responding",
      ));
  return (
    <Dialog class="share" label={title} onClose={onClose}>
      <h2>{title}</h2>
      {children}
      {isLinkPublic && (
        <FeedbackButton class="main" run={() => copyLink(link)}>
          Copy the link
        </FeedbackButton>
      )}
      {isLinkLocal && (
        <p>
          A link to this address works only on your computer. One HTML file works for anyone,
          without a server.
        </p>
      )}
      {save && (
        <FeedbackButton class={classes(!isLinkPublic && "main")} run={save}>
          Save one HTML file
        </FeedbackButton>
      )}
      {isLinkLocal && (
        <FeedbackButton run={() => copyLink(link)}>Copy the link anyway</FeedbackButton>
      )}
      <Button class="plain" onClick={onClose}>
        Close
      </Button>
    </Dialog>
  );
}
