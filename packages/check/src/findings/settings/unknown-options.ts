import { lndFlagRows } from "@leaderlab/lnd-sim";
import type { LndSettings } from "../../model/deployment/lnd-settings.ts";
import { nearest } from "../../model/files/near-names.ts";
import type { Finding } from "../../model/finding.ts";
import { settingFinding } from "./lint-settings.ts";

const knownOptions = new Set(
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
    const report = (message: string, overrides: Parameters<typeof settingFinding>[4]) => [
      settingFinding(subject, "START006", message, { ...entry, position: namePosition }, overrides),
    ];
    if (testOptions.test(name)) {
      return report(`only builds for lnd's own tests have ${name}`, { severity: "warning" });
    }
    // A name with a template placeholder is not known yet.
    if (knownOptions.has(name) || /[{<$%]/.test(name)) return [];
    const suggestion =
      [...knownOptions].find((full) => full.endsWith(`.${name}`)) ?? nearest(name, knownOptions);
    if (suggestion === undefined) return report(`lnd 0.21 has no ${name}`, { severity: "warning" });
    const edits = [{ position: namePosition, text: suggestion }];
    return report(`lnd has no ${name} (did you mean ${suggestion}?)`, { edits });
  });
}
