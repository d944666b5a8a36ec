/** Removes the fenced code blocks from a page. */
export const withoutCode = (markdown: string) => markdown.replace(/^```.*?^```/gms, "");
