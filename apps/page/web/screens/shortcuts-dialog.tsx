import { Dialog } from "../ui/dialog.tsx";
import { Fact } from "../ui/fact.tsx";
import { Checkbox } from "../ui/fields.tsx";
import { usePage } from "./page-context.ts";

/** Lists the keyboard shortcuts, and lets the user turn letters and digits off. */
export function ShortcutsDialog({ onClose }: { onClose: () => void }) {
  const { hasLetterKeys, setLetterKeys } = usePage();
  return (
    <Dialog label="Shortcuts" onClose={onClose}>
      <h2>Shortcuts</h2>
      <dl>
        <Fact name="Space">play, pause; in a lesson: continue</Fact>
        <Fact name="← →">previous or next event or moment; with Shift, one second</Fact>
        <Fact name="Home End">jump to the start or the end</Fact>
        <Fact name="+ − 0">zoom in, zoom out, fit</Fact>
        <Fact name="↑ ↓">select a node</Fact>
        <Fact name="K S F C E">
          kill, stop, freeze or partition the node, or stop etcd; press again to undo
        </Fact>
        <Fact name="1 … 9, N">in a lesson: choose, next step</Fact>
        <Fact name="R">start over</Fact>
        <Fact name="P ? Esc">present, show this list, go back</Fact>
      </dl>
      <Checkbox
        label="Enable single-key shortcuts"
        value={hasLetterKeys}
        onChange={setLetterKeys}
      />
      <form method="dialog">
        <button type="submit">Close</button>
      </form>
    </Dialog>
  );
}
