import {
  baseName,
  describeMissingProgram,
  isInSomeImages,
  type LintSettings,
  type ParsedProbe,
  parseImageVersion,
} from "@leaderlab/check-model";
import { hasUnknownRelease, selectRelease } from "@leaderlab/check-model/release";
import {
  internalPrograms,
  ScriptEvaluation,
  type ScriptEvaluationOptions,
} from "@leaderlab/check-shell";

/** A program that a probe needs and that its image lacks. */
export interface MissingProgram {
  readonly name: string;
  /** Such as `no curl since 0.21`. */
  readonly absence: string;
  /** Whether that depends on the image's release, which nothing names. */
  readonly isUncertain: boolean;
  /** The state in which the probe is wrong without it: it fails on a serving node, or passes without lnd. */
  readonly wrongState: "SERVER_ACTIVE" | "nothing-listening";
}

/** If one of these programs were added to the image, the checked files would mention it. */
const wellKnownPrograms = new Set(
  "curl jq grpc_health_probe grpcurl python python3 perl node ncat http httpie yq websocat".split(
    " ",
  ),
);
const searchPath = ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];
/** No program has this name, so the virtual shell fails to find it. */
const absentProgram = "0absent";

/**
 * Finds the programs that a probe calls and lnd's own image lacks, and runs the probe without them.
 * Returns none if it works anyway, as `curl … || wget …` does.
 */
export async function findMissingPrograms(
  parsed: ParsedProbe,
  script: ScriptEvaluation,
  options: ScriptEvaluationOptions,
  { lndVersion }: Pick<LintSettings, "lndVersion">,
): Promise<readonly MissingProgram[]> {
  const { image = "", probe } = parsed;
  const { version, release } = selectRelease(parseImageVersion(image), lndVersion);
  if (hasUnknownRelease({ version, release })) return [];
  const called = new Set(script.runs.flatMap(({ programs }) => programs.map(({ name }) => name)));
  // The shell runs its own jq and yq, so they are not among the recorded calls.
  for (const name of script.text.match(/\b[jy]q\b/g) ?? []) called.add(name);
  const missing = [...called].flatMap((name) => {
    const absence = describeMissingProgram(image, name, release);
    if (absence === undefined || mayBeInstalled(name, parsed, script.text)) return [];
    return [{ name, absence, isUncertain: version === undefined && isInSomeImages(name) }];
  });
  if (missing.length === 0 || probe.action.kind !== "exec") return [];
  const text = script.text.replace(/[\w./+-]+/g, (word) =>
    missing.some(({ name }) => name === baseName(word)) ? absentProgram : word,
  );
  const command = options.text === undefined ? ["sh"] : probe.action.command;
  const runWithout = await ScriptEvaluation.read(command, { ...options, text });
  await runWithout.runInStates(["SERVER_ACTIVE", "nothing-listening"]);
  const wrongState = findWrongState(script, runWithout);
  return wrongState === undefined ? [] : missing.map((item) => ({ ...item, wrongState }));
}

function findWrongState(
  script: ScriptEvaluation,
  runWithout: ScriptEvaluation,
): MissingProgram["wrongState"] | undefined {
  if (runWithout.judgement("SERVER_ACTIVE") === "no") return "SERVER_ACTIVE";
  const passesWithoutLnd = (run: ScriptEvaluation) => run.judgement("nothing-listening") === "yes";
  return passesWithoutLnd(runWithout) && !passesWithoutLnd(script)
    ? "nothing-listening"
    : undefined;
}

function mayBeInstalled(name: string, parsed: ParsedProbe, script: string): boolean {
  const { runInstructions = "", extraPaths, env, image } = parsed;
  if (Object.values<string>(internalPrograms).includes(name)) return true;
  if (runInstructions.split(/\W+/).includes(name) || /\b(?:apk|chmod)\s/.test(script)) return true;
  // The debug image is built from another Dockerfile.
  if (!wellKnownPrograms.has(name) && (extraPaths === undefined || image?.includes("-debug")))
    return true;
  const mentions = (script.match(/[\w./+${}~-]+/g) ?? []).filter((word) => baseName(word) === name);
  const setsPath = env?.has("PATH") === true || /\bPATH=/.test(script);
  const isMounted = (path: string) =>
    (extraPaths ?? []).some((extra) => `${path}/`.startsWith(extra.replace(/\/*$/, "/")));
  const mayExist = (word: string) => {
    if (word === name)
      return setsPath || searchPath.some((folder) => isMounted(`${folder}/${name}`));
    return !/^\/[\w./+-]+$/.test(word) || isMounted(word);
  };
  // If the script never mentions the name, the call came from a variable and its path is unknown.
  return mentions.length === 0 || mentions.some(mayExist);
}
