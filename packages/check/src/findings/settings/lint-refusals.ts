import {
  explainMissingFlag,
  getReleaseFlags,
  type LndRelease,
  lndFlagRows,
  parseLndRelease,
} from "@leaderlab/lnd-sim";
import { nearest } from "@leaderlab/options";
import type { EffectiveConfig, LndSettings, Refusal } from "../../model/deployment/lnd-settings.ts";
import { enablesElection } from "../../model/deployment/lnd-settings.ts";
import type { Finding } from "../../model/finding.ts";
import { settingFinding } from "./lint-settings.ts";

const knownOptions = new Set(
  lndFlagRows.map(({ name }) => name).filter((name) => !name.startsWith("sim.")),
);

/** Options that exist only in lnd's development builds. */
const testOptions = /^(?:dev|hodl)\.|^protocol\.(?:anchors|script-enforced-lease)$/;

/** Reports what makes lnd exit at startup. */
export function lintRefusals({ subject, entries, effective }: LndSettings): readonly Finding[] {
  if (effective === undefined) return [];
  const { refusals } = effective;
  // TIME001 reports the election's timings.
  const timings = enablesElection(entries)
    ? entries.filter(({ name }) => /leader-session-ttl|^healthcheck\.leader/.test(name))
    : [];
  const isTiming = ({ position, unknownOption }: Refusal) =>
    unknownOption === undefined &&
    timings.some(
      (entry) => entry.position.line === position.line && entry.position.column === position.column,
    );
  return refusals
    .filter((refusal) => !isTiming(refusal))
    .map((refusal) => {
      const { position, isSecret } = refusal;
      const { message, ...overrides } = explainRefusal(refusal, effective);
      return settingFinding(subject, "START006", message, { position, isSecret }, overrides);
    });
}

type Explanation = Pick<Finding, "message"> & Partial<Pick<Finding, "severity" | "edits">>;

/** An option that resembles no known one is only a warning if the version is unknown, since another version may have it. */
function explainRefusal(
  { message, unknownOption, unknownSection, mayBeSetElsewhere }: Refusal,
  { version, release }: EffectiveConfig,
): Explanation {
  const lnd =
    version === undefined
      ? "lnd"
      : `lnd 0.${version.minor}${version.patch === undefined ? "" : `.${version.patch}`}`;
  const isCertain = version !== undefined && version.minor === release?.minor;
  if (unknownOption === undefined) {
    const wasRemoved = /^(?:litecoin|ltcd)/i.test(unknownSection ?? "") && !isCertain;
    return {
      message: `${lnd} refuses to start: ${message}`,
      ...((wasRemoved || mayBeSetElsewhere === true) && { severity: "warning" }),
    };
  }
  const { name, namePosition } = unknownOption;
  if (testOptions.test(name))
    return { message: `only builds for lnd's own tests have ${name}`, severity: "warning" };
  const simulated = release ?? (parseLndRelease("master") as LndRelease);
  if (getReleaseFlags(simulated).rows.some((row) => row.name === name)) {
    return {
      message: `${name} is in the wrong section, so lnd refuses to start: move it to [Application Options]`,
    };
  }
  const history = explainMissingFlag(name, simulated);
  if (history !== undefined && isCertain)
    return { message: `${lnd} refuses to start: ${name} ${history}` };
  if (history !== undefined)
    return { message: `${name} ${history}: check which version reads this`, severity: "warning" };
  const suggestion =
    [...knownOptions].find((full) => full.endsWith(`.${name}`)) ?? nearest(name, knownOptions);
  if (suggestion === undefined) {
    return {
      message: `${version === undefined ? "lnd 0.21" : lnd} has no ${name}`,
      ...(!isCertain && { severity: "warning" }),
    };
  }
  const isWrittenThere = namePosition.endColumn - namePosition.column === name.length;
  const isFlag =
    message.startsWith("unknown flag") &&
    namePosition.endColumn - namePosition.column === name.length + 2;
  const edits =
    isWrittenThere || isFlag
      ? [{ position: namePosition, text: `${isFlag ? "--" : ""}${suggestion}` }]
      : [];
  return { message: `lnd has no ${name} (did you mean ${suggestion}?)`, edits };
}
