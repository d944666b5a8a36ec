import { is, suggestName } from "@leaderlab/options";
import { nearest, quoteInput } from "@leaderlab/text";
import { AdapterError, type FeeOperation, type FlowSettings } from "./adapter.ts";

/** The name that `skip` and `knownFailures` have for the withdrawals that are pending during each flow. */
export const otherPayments = "other payments";
/** The same as a sweep's. */
export const defaultPatienceMs = 10_000;

const settingNames = ["skip", "knownFailures", "feeSats", "confirmations", "lab", "sweep"];
/** The deepest reorganization that a lab makes. */
const maxConfirmations = 99;

/** What the app charges: `charge` exactly, and up to `limitSats` more for a flow of ordinary size. */
export interface Fees {
  readonly limitSats: number;
  charge(operation: FeeOperation): number;
}

export type Settings = ReturnType<typeof readSettings>;

/** Validates an adapter's settings, because a malformed one could hide a failure, and fills in the defaults. */
export function readSettings(given: FlowSettings | undefined, flowNames: readonly string[]) {
  const { skip = [], knownFailures = [], feeSats = 0, ...others } = given ?? {};
  const { confirmations, lab = {}, sweep = {}, ...rest } = others;
  for (const [key, list] of Object.entries({ skip, knownFailures })) {
    if (!Array.isArray(list) || list.some((entry) => typeof entry !== "string"))
      throw new AdapterError(`settings.${key} must be an array of strings.`);
  }
  const names = [...flowNames, otherPayments];
  for (const name of skip.filter((each) => !names.includes(each))) {
    const meant = nearest(name, names);
    const advice = meant ? ` Did you mean "${meant}"?` : "";
    throw new AdapterError(`settings.skip: there is no flow ${quoteInput(name)}.${advice}`);
  }
  for (const entry of knownFailures.filter((each) => names.includes(each))) {
    throw new AdapterError(
      `settings.knownFailures: "${entry}" is a whole flow. Add the entry that its failure prints, or put the flow into settings.skip.`,
    );
  }
  for (const key of Object.keys(rest)) {
    const meant = suggestName(key, settingNames);
    const advice = meant ? `Did you mean ${meant}?` : "Remove it.";
    throw new AdapterError(`settings.${key} is not a setting. ${advice}`);
  }
  return {
    skip,
    knownFailures,
    fees: readFees(feeSats),
    confirmations: readConfirmations(confirmations),
    lab,
    sweep,
    /** Undefined unless the user has set it, because the default depends on what is awaited. */
    patienceMs: sweep.patience ? readDuration("patience", sweep.patience) : undefined,
    stallMs: readDuration("stall", sweep.stall ?? "11s"),
    log: sweep.log ?? ((line: string) => console.log(line)),
  };
}

function readFees(feeSats: NonNullable<FlowSettings["feeSats"]>): Fees {
  if (typeof feeSats !== "function") {
    if (Number.isFinite(feeSats) && feeSats >= 0) return { limitSats: feeSats, charge: () => 0 };
    throw new AdapterError("settings.feeSats must be a number, 0 or more, or a function.");
  }
  const charge: Fees["charge"] = (operation) => {
    const sats = feeSats(operation);
    if (Number.isFinite(sats))
      return operation.kind === "deposit" ? Math.min(sats, operation.sats) : sats;
    throw new AdapterError(
      `settings.feeSats returned ${sats} for ${JSON.stringify(operation)}. Return a number of satoshis, or 0.`,
    );
  };
  return { limitSats: 0, charge };
}

function readConfirmations(count: number | undefined): number | undefined {
  if (count === undefined || (Number.isInteger(count) && count >= 1 && count <= maxConfirmations))
    return count;
  const risk = count === 0 ? " Its sender can take an unconfirmed deposit back." : "";
  throw new AdapterError(
    `settings.confirmations must be a whole number from 1 to ${maxConfirmations}.${risk}`,
  );
}

function readDuration(name: string, value: unknown): number {
  try {
    return is.milliseconds(value, `settings.sweep.${name}`);
  } catch (error) {
    throw new AdapterError((error as Error).message);
  }
}
