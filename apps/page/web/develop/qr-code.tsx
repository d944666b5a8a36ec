import { createPortal } from "preact";
import { useMemo, useState } from "preact/hooks";
import { encode } from "uqr";
import { Button, type ButtonProps } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";

/** The most bytes that a QR code holds. */
const maxBytes = 2953;
/** The blank margin that scanners need, in modules. */
const quietZone = 4;

interface QrCodeProps {
  readonly text: string;
  readonly name: string;
}

/** A QR code, in black on white in either theme. */
export function QrCode({ text, name }: QrCodeProps) {
  const code = useMemo(() => (text.length > maxBytes ? undefined : toPath(text)), [text]);
  if (code === undefined) return <p class="quiet">Too long for a QR code.</p>;
  return (
    <svg class="qr" viewBox={`0 0 ${code.size} ${code.size}`} role="img" aria-label={name}>
      <rect width={code.size} height={code.size} fill="#fff" />
      <path d={code.path} fill="#000" />
    </svg>
  );
}

/** A button that shows a QR code large enough to scan. */
export function EnlargeButton({ text, name, ...props }: QrCodeProps & ButtonProps) {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  const dialog = (
    <Dialog class="qr-dialog" label={name} onClose={close}>
      <QrCode text={text} name={name} />
      <Button class="wide" onClick={close}>
        Close
      </Button>
    </Dialog>
  );
  return (
    <>
      <Button {...props} onClick={() => setOpen(true)} />
      {isOpen && createPortal(dialog, document.body)}
    </>
  );
}

function toPath(text: string) {
  const { data, size } = encode(text, { ecc: "L", border: quietZone });
  const squares = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : "")),
  );
  return { size, path: squares.join("") };
}
