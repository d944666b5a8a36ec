import { lndFlagRows } from "@leaderlab/lnd-sim";
import type { LndSettings } from "../../model/deployment/lnd-settings.ts";
import { nearest } from "../../model/files/near-names.ts";
import type { Finding } from "../../model/finding.ts";
import { settingFinding } from "./lint-settings.ts";

const known = new Set(
  lndFlagRows.map(({ name }) => name).filter((name) => !name.startsWith("sim.")),
);
/** Options that exist only in lnd's development builds. */
const testOptions = /^(?:dev|hodl)\.|^protocol\.(?:anchors|script-enforced-lease)$/;

/**
 * Reports options that lnd would reject. One that resembles no known option is only a warning,
 * since another version may have it.
 */
export function unknownOptions({ subject, entries }: LndSettings): readonly Finding[] {
  return entries.flatMap((entry) => {
    const { name, namePosition } = entry;
    const option = (message: string, more: Parameters<typeof settingFinding>[4]) => [
      settingFinding(subject, "START006", message, { ...entry, position: namePosition }, more),
    ];
    if (testOptions.test(name)) {
      return option(`only builds for lnd's own tests have ${name}`, { severity: "warning" });
    }
    // A name with a template placeholder is not known yet.
    if (known.has(name) || /[{<$%]/.test(name)) return [];
    const suggestion = [...known].find((full) => full.endsWith(`.${name}`)) ?? nearest(name, known);
    if (suggestion === undefined) return option(`lnd 0.21 has no ${name}`, { severity: "warning" });
    const edits = [{ position: namePosition, text: suggestion }];
    return option(`lnd has no ${name} (did you mean ${suggestion}?)`, { edits });
  });
}
