export { formatCommand, program } from "./format-command.ts";
export { formatEnvLine, needsEnvEscapes } from "./format-env-line.ts";
export { formatTable } from "./format-table.ts";
export { nearest } from "./near-names.ts";
export { inflect, pluralize } from "./pluralize.ts";
export { quoteForShell, singleQuote } from "./quote-for-shell.ts";
export { formatInput, hasSecret, maskMessage, quoteInput, quoteValue } from "./quote-input.ts";
export { visibleLines, visibleText } from "./visible-text.ts";
export { displayWidth, wrapText } from "./wrap-text.ts";
