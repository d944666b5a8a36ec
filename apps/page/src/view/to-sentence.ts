const programs = /^(lnd|etcd|bitcoind|lncli)(-\d+)?$/;

/** Ends one of the lab's messages with a full stop, and capitalizes it unless a name starts it. */
export function toSentence(text: string, names: readonly string[] = []): string {
  const [first = ""] = /^[\w-]*/.exec(text) ?? [];
  const isName = programs.test(first) || names.includes(first);
  const sentence = isName ? text : `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
  return /[.!?]$/.test(sentence) ? sentence : `${sentence}.`;
}
