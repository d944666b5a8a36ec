import { visibleText } from "@leaderlab/text";

/** Escapes text and truncates it to `maxLength` characters, ending in an ellipsis. */
export function shortText(text: string, maxLength: number): string {
  const characters = [...visibleText(text)];
  return characters.length <= maxLength
    ? characters.join("")
    : `${characters.slice(0, maxLength - 1).join("")}…`;
}
