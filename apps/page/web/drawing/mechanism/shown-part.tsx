import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import type { ShownParts } from "../../../src/lessons/shown-parts.ts";
import type { Part } from "../../../src/mechanism/drawing/drawing-input.ts";
import { classes } from "../../ui/classes.ts";

/** What the current moment names, and whether playback is waiting at it. */
export const MomentContext = createContext<{ shows: ShownParts; isEmphasized: boolean }>({
  shows: {},
  isEmphasized: false,
});

interface ShownPartProps {
  /** Nothing is drawn without it. */
  readonly part: Part | undefined;
  readonly class: string;
  readonly as?: "div" | "span" | "code";
  /** The parts inside it. It stays in the foreground while one of them is named. */
  readonly inner?: readonly (Part | undefined)[];
  /** Marks a detail, which the style sheets leave out unless the moment names it. */
  readonly isOptional?: boolean | undefined;
  /** Default: the part's text. */
  readonly children?: ComponentChildren;
}

/** A part that a moment can name. It is emphasized then, and fades while others are named. */
export function ShownPart(props: ShownPartProps) {
  const { part, as: Tag = "div", inner = [], isOptional, children, ...attributes } = props;
  const { shows, isEmphasized } = useContext(MomentContext);
  if (part === undefined) return null;
  const isNamed = (each?: Part) => each?.states.includes(shows[each.shows] ?? "");
  const isMentioned = [part, ...inner].some((each) => each && each.shows in shows);
  return (
    <Tag
      {...attributes}
      class={classes(
        props.class,
        part.isProblem && "is-problem",
        isOptional && !isMentioned && "optional",
      )}
      data-shows={part.shows}
      data-state={part.states.join(" ")}
      data-emphasis={isEmphasized && isNamed(part) ? "" : undefined}
      data-quiet={isEmphasized && ![part, ...inner].some(isNamed) ? "" : undefined}
    >
      {children ?? part.text}
    </Tag>
  );
}
