/** Names, numbers, durations and paths. It lacks the space, `=`, `:` and `@`, which notations of secrets need. */
const word = String.raw`[\p{L}\p{M}\p{N}\p{So}\p{Cf}\p{Cc}_.,+*?~%/\\[\]{}-]*`;
const address = String.raw`(?:[a-z]+://)?(?:${word}|\[[\da-f:.]+\])(?::-?\d{0,6}){0,2}`;

/** The shapes of input that cannot be a URL with a login, a DSN, or a setting with its value. */
const harmlessShapes = [
  // A word, a list of words or a path, or an address with its ports and path.
  `${address}(?:/${word})?`,
  // Numbers and durations with spaces, such as `1m 30s`.
  String.raw`\d[\d.,]*[a-z]{0,2}(?: +(?:\d[\d.,]*[a-z]{0,2}|[a-z]{1,2}))+`,
  // A path with spaces.
  String.raw`(?:[.~]{0,2}/|[a-z]:\\)[^\n:=@]*`,
  // A link, such as `lnd-1:etcd`, and a point, such as `lost:AddInvoice#2`.
  String.raw`${word}:(?:etcd|lnd|postgres|proxy|\*)[\d-]*`,
  String.raw`(?:(?:before|lost):[\w:]*|[a-z-]+)(?:#\d*)?`,
].map((shape) => new RegExp(`^(?:${shape})$`, "iu"));

const maxLength = 300;
/** A run of characters that is too long for a name, and may be a key, a token or a macaroon. */
const encodedBytes = /[a-z\d]{33}/i;

/**
 * Returns whether an error may repeat a piece of the user's input. This is the one place that decides
 * it. A single word is harmless, so that a typo can be shown, but only where a word is expected: an
 * error never repeats a stray argument, or the value of an option that takes a secret.
 */
export function isHarmless(text: string): boolean {
  if (text.length > maxLength || /\S[\t\n\r]+\S/.test(text)) return false;
  if (encodedBytes.test(text)) return false;
  return harmlessShapes.some((shape) => shape.test(text.trim()));
}

/**
 * Quotes input for an error message if it is harmless. Otherwise returns `position`, which says where
 * the input is unless the message already does.
 *
 * @example
 * quoteInput("30x"); // '"30x"'
 * quoteInput("postgres://lnd:hunter2@db/lnd"); // "the given text"
 */
export function quoteInput(text: string, position = "the given text"): string {
  return isHarmless(text) ? `"${text}"` : position;
}

/**
 * Replaces each argument that a message repeats with its position, such as `<argument 2>`, unless it
 * is harmless. It is for messages that cannot call `quoteInput`: those of Node, lnd, etcd or a running
 * lab, and those about a path.
 */
export function hideArguments(message: string, args: readonly string[]): string {
  return args.reduce((text, argument, index) => {
    const value = argument.replace(/^--?(?:[\w.-]+=)?/, "");
    if (isHarmless(value) || !/\w\w/.test(value)) return text;
    // An argument may happen to equal the message's own example.
    return text.replaceAll(value, (_, start: number) =>
      text.endsWith("such as ", start) ? value : `<argument ${index + 1}>`,
    );
  }, message);
}
