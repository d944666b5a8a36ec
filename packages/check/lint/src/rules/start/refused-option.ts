import { type Facts, findClash } from "@leaderlab/check-facts";
import {
  type ConfigError,
  type DeclaredNode,
  type EffectiveConfig,
  formatImageVersion,
  isSamePosition,
} from "@leaderlab/check-model";
import { previousRelease } from "@leaderlab/check-model/release";
import {
  correctFlag,
  explainMissingFlag,
  getReleaseFlags,
  latestRelease,
} from "@leaderlab/lnd-node";
import { handoverOptions } from "@leaderlab/lnd-timing";
import { atOption, type CheckRule, type RuleMatch } from "../rule.ts";
import { onReleases } from "./on-releases.ts";

const advice = "Compare the option with `lnd --help` and sample-lnd.conf of your version.";

/** Options that exist only in lnd's development builds. */
const testOptions = /^(?:dev|hodl)\.|^protocol\.(?:anchors|script-enforced-lease)$/;

const appendedOptionAdvice =
  "The watchdog passes this option for the handover. Upgrade lnd, or remove WATCHDOG_LEASE_FILE.";

/** START006: lnd's own configuration loader has rejected the node's options. */
export const refusedOption: CheckRule = {
  id: "START006",
  family: "start",
  impact: { consequence: "no-recovery" },
  title: "an option that lnd refuses",
  reason:
    "lnd refuses to start when its command line or lnd.conf has an option or a section that its version does not know, an option in the wrong section, or a value that it cannot use, and when neither selects a network. It also exits if two listen addresses overlap, such as localhost and 0.0.0.0 on one port.",
  advice,
  example: { wrong: "db.etcd.certfile=/etcd.pem", right: "db.etcd.cert_file=/etcd.pem" },
  survivalDetail: "lnd does not start",
  check: {
    *node({ node, election }, { facts }) {
      const { entries, effective } = node;
      if (effective === undefined) return;
      yield* checkListeners(node, facts);
      const timings = entries.filter(({ name }) =>
        /leader-session-ttl|^healthcheck\.leader/.test(name),
      );
      for (const error of effective.configErrors) {
        const isBadTiming =
          error.unknownOption === undefined &&
          timings.some(({ position }) => isSamePosition(position, error.position));
        // TIME001 reports invalid election timings in more detail.
        if (isBadTiming && election !== undefined) continue;
        const isAppended =
          effective.guard.hasHandover &&
          Object.hasOwn(handoverOptions, error.unknownOption?.name ?? "");
        yield {
          advice: isAppended ? appendedOptionAdvice : error.advice,
          ...explainConfigError(error, effective),
          ...(error.releases && onReleases(error.releases, advice)),
          ...atOption(error),
        };
      }
    },
  },
};

function* checkListeners(node: DeclaredNode, { joint, outer }: Facts): Iterable<RuleMatch> {
  // A flag replaces the lines of lnd.conf, so only the whole node shows which addresses it opens.
  if (outer?.nodes?.length) return;
  const [first, second] = findClash(joint.hostNode ?? node) ?? [];
  if (first === undefined || second === undefined) return;
  const isElsewhere =
    joint.hostNode !== undefined && second.position.file !== node.launch?.position.file;
  if (isElsewhere) return;
  const when = second.name === "listen" ? "once it has been elected and unlocked" : "at startup";
  yield {
    message: `${second.name}=${second.value} needs the same port as ${first.name}=${first.value}, so lnd exits with "address already in use" ${when}`,
    advice: "Remove one of the two, or give it another port.",
    position: second.position,
    isSecret: first.isSecret || second.isSecret,
  };
}

const rejectedIf = (condition: string) =>
  ({ impact: { consequence: "no-recovery", uncertainty: { condition } } }) as const;

const ifVersionLacksOption = rejectedIf("the node's version lacks the option");

/**
 * Explains why lnd rejects an option. If the node's version is uncertain, an option that another
 * version may accept is only a warning. A likely typo is always an error.
 */
function explainConfigError(
  { message, unknownOption, unknownSection, mayBeSetElsewhere, releases }: ConfigError,
  { version, release }: EffectiveConfig,
): Omit<RuleMatch, "position"> {
  const simulated = release ?? (releases === "before 0.22" ? previousRelease : latestRelease);
  const named = version ?? (releases && simulated);
  const lnd = named === undefined ? "lnd" : `lnd ${formatImageVersion(named)}`;
  const isCertain = named?.minor === simulated.minor;
  if (unknownOption === undefined) {
    // lnd had Litecoin sections until 0.18 removed them.
    const mayBeOlderVersion = /^(?:litecoin|ltcd)/i.test(unknownSection ?? "") && !isCertain;
    return {
      message: `${lnd} refuses to start: ${message}`,
      ...(mayBeOlderVersion && rejectedIf("the node runs lnd 0.18 or later")),
      ...(mayBeSetElsewhere === true &&
        rejectedIf("no flag or other file supplies what is missing")),
    };
  }
  const { name } = unknownOption;
  if (testOptions.test(name))
    return {
      message: `only builds for lnd's own tests have ${name}`,
      ...rejectedIf("the node runs a release build"),
    };
  const rows = getReleaseFlags(simulated).rows.filter((row) => !row.name.startsWith("sim."));
  if (rows.some((row) => row.name === name)) {
    return {
      message: `${name} is in the wrong section, so lnd refuses to start: move it to [Application Options]`,
    };
  }
  const history = explainMissingFlag(name, simulated);
  if (history !== undefined && isCertain)
    return { message: `${lnd} refuses to start: ${name} ${history}` };
  if (history !== undefined)
    return {
      message: `${name} ${history}: check which version reads this`,
      ...ifVersionLacksOption,
    };
  const suggestion = correctFlag(name, rows);
  if (suggestion === undefined) {
    return {
      message: `lnd ${formatImageVersion(named ?? simulated)} has no ${name}`,
      ...(!isCertain && ifVersionLacksOption),
    };
  }
  // There is no edit, because the nearest name may mean the opposite, as no-macaroons does for macaroons.
  return { message: `lnd has no ${name} (did you mean ${suggestion}?)` };
}
