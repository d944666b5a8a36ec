import { type ComponentChildren, createPortal } from "preact";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";

/** The details of a part of the drawing. It is mounted outside, so the drawing's styles don't apply. */
export function PartDialog(props: {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
}) {
  const { title, onClose, children } = props;
  return createPortal(
    <Dialog class="part-details" label={title} onClose={onClose}>
      <h2>{title}</h2>
      {children}
      <Button class="wide" onClick={onClose}>
        Close
      </Button>
    </Dialog>,
    document.body,
  );
}
