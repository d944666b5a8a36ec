import { type ProbeRule, stateUrl } from "./probe-rule.ts";

/** Programs that no version of lnd's own image contains. */
const neverInstalled = new Set(
  "grpc_health_probe grpcurl python python3 perl node ncat http httpie yq websocat".split(" "),
);

/** PROBE004: the official lnd image has lncli, but few other tools since 0.21. */
export const missingProgram: ProbeRule<"PROBE004"> = {
  id: "PROBE004",
  family: "probe",
  severity: "error",
  title: "a program that the image does not have",
  reason:
    "An exec probe runs inside the container. lnd's own image has lnd and lncli, but no curl since 0.21. A missing program makes the script exit with 127 in every state.",
  advice: "Use lncli state, which needs neither a macaroon nor an open wallet.",
  example: {
    wrong: `curl -s -k ${stateUrl} | grep -q SERVER_ACTIVE`,
    right: "lncli state | grep -q SERVER_ACTIVE",
  },
  *check(probe) {
    const { image, installs = "" } = probe.parsed;
    const version = image === undefined ? undefined : officialVersion(image);
    if (version === undefined) return;
    const seen = new Set<string>();
    for (const command of probe.commands) {
      const { name } = command;
      if (seen.has(name) || installs.split(/\W+/).includes(name)) continue;
      seen.add(name);
      // 0.21 removed curl and added jq.
      const isMissing = name === "curl" ? version >= 21 : name === "jq" && version < 21;
      if (!isMissing && !neverInstalled.has(name)) continue;
      const since = name === "curl" ? " since 0.21" : name === "jq" ? " before 0.21" : "";
      yield {
        message: `${image} has no ${name}${since}: the probe fails in every state`,
        position: probe.positionOf(command),
      };
    }
  },
};

/**
 * Returns the minor version of an official lnd image, Infinity for a tag without one, or undefined
 * for other images.
 */
export function officialVersion(image: string): number | undefined {
  const tag = /(?:^|\/)lightninglabs\/lnd(?:-debug)?(?:[:@](.*))?$/.exec(image);
  if (tag === null) return undefined;
  const minor = /^v?0\.(\d+)/.exec(tag[1] ?? "")?.[1];
  return minor === undefined ? Number.POSITIVE_INFINITY : Number(minor);
}
