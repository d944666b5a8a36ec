import { useState } from "preact/hooks";
import { viewNodes } from "../../src/view/node-view.ts";
import { Selection } from "../../src/view/selection.ts";
import type { Player } from "../player/player.ts";
import { useShortcuts } from "./use-shortcuts.ts";

/** The node, member or program that actions apply to. The up and down arrows change it. */
export function useSelection(player: Player) {
  const [selection] = useState(() => new Selection());
  const [choice, setChoice] = useState<{ name: string }>();
  const { state } = player;
  const { nodes, members, programs = [] } = state;
  const names = [
    ...(nodes.length === 0 ? programs : []),
    ...[...nodes, ...members].map(({ name }) => name),
  ];
  selection.update(names, viewNodes(state));
  const select = (name: string) => {
    selection.choose(name, viewNodes(player.state));
    setChoice({ name });
  };
  const moveBy = (offset: number) =>
    select(names.at((names.indexOf(selection.name) + offset) % names.length) ?? selection.name);
  useShortcuts({ ArrowUp: () => moveBy(-1), ArrowDown: () => moveBy(1) });
  return {
    selected: selection.name,
    select,
    /** The user's latest choice. Without one, the selection follows the leader. */
    choice,
    release() {
      selection.release();
      setChoice(undefined);
    },
  };
}
