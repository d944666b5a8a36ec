import { useEffect, useState } from "preact/hooks";
import { useLatest } from "../ui/use-latest.ts";
import type { RunView } from "./use-run.ts";

/** The end of the selected node's log. It is read again after each event. */
export function NodeLog({ view: { run, player, state, selected } }: { view: RunView }) {
  const [isOpen, setOpen] = useState(run.isLive === true);
  const [log, setLog] = useState({ node: "", text: "" });
  const isNode = state.nodes.some(({ name }) => name === selected);
  const latest = useLatest(selected);
  useEffect(() => {
    if (!isOpen || !isNode || player.isOffline) return;
    const show = (text: string) => latest.current === selected && setLog({ node: selected, text });
    run.readLog?.(selected).then(
      // The date takes too much of a narrow panel.
      (lines) =>
        show(lines.map((line) => line.replace(/^[\d-]+ /, "")).join("\n") || "Nothing yet."),
      () => show("Can't read the log."),
    );
  }, [isOpen, selected, state.seq, player.version]);
  if (!isNode || run.readLog === undefined) return null;
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Log of {selected}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard has to scroll it. */}
      <pre class="node-log" tabIndex={0}>
        <span>{log.node === selected && log.text}</span>
      </pre>
    </details>
  );
}
