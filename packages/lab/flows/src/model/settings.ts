import { is, suggestName } from "@leaderlab/options";
import { nearest, quoteInput } from "@leaderlab/text";
import { AdapterError, type FlowSettings } from "./adapter.ts";

export type Settings = ReturnType<typeof readSettings>;

/** Validates an adapter's settings, because a malformed one could hide a failure, and fills in the defaults. */
export function readSettings(given: FlowSettings | undefined, flowNames: readonly string[]) {
  const { skip = [], knownFailures = [], feeSats = 0, lab = {}, sweep = {}, ...rest } = given ?? {};
  for (const [key, list] of Object.entries({ skip, knownFailures })) {
    if (!Array.isArray(list) || list.some((entry) => typeof entry !== "string"))
      throw new AdapterError(`settings.${key} must be an array of strings.`);
  }
  for (const name of skip.filter((each) => !flowNames.includes(each))) {
    const meant = nearest(name, flowNames);
    const advice = meant ? ` Did you mean "${meant}"?` : "";
    throw new AdapterError(`settings.skip: there is no flow ${quoteInput(name)}.${advice}`);
  }
  for (const entry of knownFailures.filter((each) => flowNames.includes(each))) {
    throw new AdapterError(
      `settings.knownFailures: "${entry}" is a whole flow. Add the entry that its failure prints, or put the flow into settings.skip.`,
    );
  }
  if (!Number.isFinite(feeSats) || feeSats < 0)
    throw new AdapterError("settings.feeSats must be a number, 0 or more.");
  for (const key of Object.keys(rest)) {
    const meant = suggestName(key, ["skip", "knownFailures", "feeSats", "lab", "sweep"]);
    const advice = meant ? `Did you mean ${meant}?` : "Remove it.";
    throw new AdapterError(`settings.${key} is not a setting. ${advice}`);
  }
  return {
    skip,
    knownFailures,
    feeSats,
    lab,
    sweep,
    /** Undefined unless the user has set it, because the default depends on what is awaited. */
    patienceMs: sweep.patience ? readDuration("patience", sweep.patience) : undefined,
    stallMs: readDuration("stall", sweep.stall ?? "11s"),
    log: sweep.log ?? ((line: string) => console.log(line)),
  };
}

function readDuration(name: string, value: unknown): number {
  try {
    return is.milliseconds(value, `settings.sweep.${name}`);
  } catch (error) {
    throw new AdapterError((error as Error).message);
  }
}
