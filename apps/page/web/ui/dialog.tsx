import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

interface DialogProps {
  readonly label: string;
  readonly class?: string;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** A modal dialog that is open while it is mounted. The browser moves the focus in and back out. */
export function Dialog({ label, onClose, ...props }: DialogProps) {
  const ref = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    return () => dialog?.close();
  }, []);
  // Escape closes only the dialog, and not the panel or menu that it was opened from.
  return (
    <dialog
      {...props}
      ref={ref}
      aria-label={label}
      onCancel={onClose}
      // Unmounting closes it too, by when its owner may have opened the next dialog.
      onClose={({ currentTarget }) => currentTarget.isConnected && onClose()}
      onKeyDown={(event) => event.stopPropagation()}
    />
  );
}
