import type { Admission } from "../common/proxy-engine.ts";
import { type HaproxyFile, type HaproxyLine, startsWith } from "./read-haproxy.ts";

/** Matches the fetches that identify a client or count its requests. */
const clientFetch = /^(?:src|http_auth|ssl_c_|ssl_fc_has_crt|sc\d?_)/;
const refusingAction = /^(?:auth|deny|reject|tarpit|silent-drop)$/;

/** Returns the edits that remove the rules which turn a client away for who it is, or for its rate. */
export function admitClients({ sections }: HaproxyFile): readonly Admission[] {
  return sections.flatMap(({ lines }) => {
    const usesClientFetch = ({ words }: HaproxyLine) =>
      words.some(({ text }) => clientFetch.test(text));
    const clientAcls = lines
      .filter((line) => startsWith(line, "acl") && usesClientFetch(line))
      .map(({ words }) => words[1]?.text);
    return lines.flatMap((line) => {
      const texts = line.words.map(({ text }) => text.replace(/^!/, ""));
      const actionIndex = startsWith(line, "tcp-request") ? 2 : 1;
      const isRefusal =
        /^(?:http|tcp)-request$/.test(texts[0] ?? "") &&
        refusingAction.test(texts[actionIndex] ?? "");
      const isAboutClient =
        usesClientFetch(line) ||
        texts.some((text) => clientAcls.includes(text)) ||
        // An unconditional refusal after such an `allow` is the end of an allowlist.
        (texts.length === actionIndex + 1 && clientAcls.length > 0);
      if (!isRefusal || !isAboutClient) return [];
      const name = texts.slice(0, actionIndex + 1).join(" ");
      return { from: line.from, to: line.to, text: "", name };
    });
  });
}
