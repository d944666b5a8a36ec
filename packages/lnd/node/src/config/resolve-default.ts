import type { FlagRow } from "./flag-row.ts";
import type { LndEnvironment } from "./lnd-environment.ts";

const applications: { readonly [variable: string]: string } = {
  $LNDDIR: "lnd",
  $BTCDDIR: "btcd",
  $BITCOINDIR: "bitcoin",
};

/** Returns a flag's default, with variables such as `$LNDDIR` expanded for this platform. */
export function resolveDefault(row: FlagRow, environment: Pick<LndEnvironment, "appDir">): string {
  return row.default.replace(/^\$[A-Z]+/, (variable) => {
    const application = applications[variable];
    return application === undefined ? variable : environment.appDir(application);
  });
}
