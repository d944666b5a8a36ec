/** Matches a here-document after the line that opens it. */
const hereDocument = /(<<-?[ \t]*["'\\]?(\w+)["']?[^\n]{0,500}\n)(?:[^\n]*\n){0,2000}?\t*\2$/gm;
/** Captures a comment, a separator, a redirection or a word with its quoted parts. */
const token =
  /(#[^\n]*)|(\$\(|[;|&(){}`\n](?!>))|(\d?[<>&]+[ \t]*[^\s;|&()]*)|((?:'[^']*'|"(?:[^"\\]|\\.)*"|\$\{[^}]{0,200}\}|\\.|\$(?!\()|[^\s;|&()<>`'"\\$])+)/gs;
const keyword = /^(?:if|then|elif|else|while|until|do|!)$/;

/**
 * Splits a script into the words of its simple commands, without quotes, redirections and leading
 * keywords. Unlike `readScript`, it is synchronous and accepts any text, so file readers can use it.
 */
export function splitCommands(script: string): readonly (readonly string[])[] {
  const text = script.replace(hereDocument, "$1").replace(/\\\r?\n/g, " ");
  const commands: string[][] = [];
  let words: string[] = [];
  let depth = 0;
  for (const [, , separator, , word] of `${text}\n`.matchAll(token)) {
    if (word !== undefined && (words.length > 0 || !keyword.test(word))) words.push(unquote(word));
    if (separator === undefined) continue;
    // A parenthesis that closes nothing ends a pattern of `case`, and one that opens names a function.
    const isName = separator === ")" ? depth === 0 : separator === "(";
    if (words.length > 0 && !isName) commands.push(words);
    words = [];
    depth = Math.max(0, depth + Number(separator.endsWith("(")) - Number(separator === ")"));
  }
  return commands;
}

const unquote = (word: string) => word.replace(/'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)/gs, "$1$2$3");
