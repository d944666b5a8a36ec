import { type Command, defineCommand } from "../command-line/command-line.ts";
import { anyText, type Flags, flag, toggle } from "../command-line/flag.ts";
import { LabApi, LabError } from "../lab/lab-api.ts";
import type { LabVerb } from "../lab/lab-verb.ts";
import { type LabVerbName, labVerbs } from "../lab/lab-verbs.ts";

const defaultApi = "http://127.0.0.1:5170";

const commonFlags = {
  api: flag({
    placeholder: "URL",
    help: `The playground's URL. Default: LEADERLAB_API, or ${defaultApi}.`,
    read: anyText,
  }),
  json: toggle("Print the reply as JSON."),
};

/** Creates a command that sends a request to a running playground. */
export function labCommand(name: LabVerbName): Command {
  const verb = labVerbs[name] as LabVerb<Flags>;
  const line = {
    name,
    forms: [`${verb.form ?? ""} [flags]`.trimStart()],
    about: verb.about,
    flags: { ...verb.flags, ...commonFlags },
    examples: verb.examples,
    hasWords: true,
    read: (
      flags: { readonly api?: unknown; readonly json?: unknown },
      words: readonly string[],
    ) => ({
      flags,
      words,
    }),
  };
  return defineCommand(line, async ({ flags, words }, terminal) => {
    const isJson = flags.json === true;
    const base = flags.api ?? terminal.env["LEADERLAB_API"] ?? defaultApi;
    try {
      const api = new LabApi(String(base), !isJson);
      const { json, text, code = 0 } = await verb.run({ api, words, flags });
      terminal.out(`${isJson ? JSON.stringify(json) : text}\n`);
      return { code };
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      terminal.err(`leaderlab ${name}: ${error.message}\n`);
      // For `invariants`, exit code 1 means that an invariant was violated.
      return { code: name === "invariants" ? 2 : 1 };
    }
  });
}
