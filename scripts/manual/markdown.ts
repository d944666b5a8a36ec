/** Returns the anchor that GitHub gives a heading. */
export function slugify(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, "")
    .replaceAll(" ", "-");
}

/** Applies `change` to the parts of a page that are outside its code blocks. */
export function mapProse(markdown: string, change: (prose: string) => string): string {
  return markdown.replace(
    /^ *(`{3,}).*?^ *\1$|(?:(?!^ *```).)+/gms,
    (part: string, fence?: string) => (fence === undefined ? change(part) : part),
  );
}

/** Replaces the file of each relative link and picture. Links within the page stay as they are. */
export function mapLinks(markdown: string, change: (file: string) => string): string {
  return mapProse(markdown, (prose) =>
    prose.replace(/`[^`\n]*`|(?<=\]\()([^:#)\s]+)(?=[#)])/g, (match, file?: string) =>
      file === undefined ? match : change(file),
    ),
  );
}

export function escapeHtml(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}
