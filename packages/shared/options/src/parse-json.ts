/**
 * Like `JSON.parse`, but its SyntaxError never repeats the text, which may contain a password. V8
 * quotes the text around an unexpected token.
 */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    const quotesText = (error as Error).message.endsWith("is not valid JSON");
    throw quotesText ? new SyntaxError("Unexpected token in JSON") : error;
  }
}
