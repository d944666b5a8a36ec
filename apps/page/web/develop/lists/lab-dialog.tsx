import type { ComponentChildren } from "preact";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";

interface LabDialogProps {
  readonly title: string;
  readonly hint: string;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** A dialog of the lists. Its Close button comes last, so that the first field gets the focus. */
export function LabDialog({ title, hint, onClose, children }: LabDialogProps) {
  return (
    <Dialog label={title} onClose={onClose}>
      <div>
        <div>
          <h2>{title}</h2>
          <p class="quiet">{hint}</p>
        </div>
        {children}
        <Button class="close" onClick={onClose}>
          Close
        </Button>
      </div>
    </Dialog>
  );
}
