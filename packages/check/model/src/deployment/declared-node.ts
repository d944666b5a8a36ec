import type { LndLaunch } from "./launch.ts";
import type { LndSettings } from "./lnd-settings.ts";

/** One definition of lnd in the files. Its `entries` are only the options that are set explicitly. */
export interface DeclaredNode extends LndSettings {
  /** How it is started. Undefined if the file has only some options, as Helm values do. */
  readonly launch?: LndLaunch;
  readonly isUnit?: boolean;
  /** Whether it is a unit whose lnd.conf was found, and to which nothing else adds options. */
  readonly hasWholeConf?: boolean;
}

/** Lists the config errors in a node's own flags, which no lnd.conf could fix. */
export function listFlagErrors({ effective, launch }: DeclaredNode) {
  return (effective?.configErrors ?? []).filter(
    ({ position, mayBeSetElsewhere }) =>
      position?.file === launch?.position.file && !mayBeSetElsewhere,
  );
}
