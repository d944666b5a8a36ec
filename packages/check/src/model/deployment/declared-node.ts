import type { LndLaunch } from "./launch.ts";
import type { LndSettings } from "./lnd-settings.ts";

/** A node as a reader finds it. Its entries are the options that are spelled out in the file. */
export interface DeclaredNode extends LndSettings {
  /** How it is started. Undefined if the file has only some options, as Helm values do. */
  readonly launch?: LndLaunch;
  /** Whether a systemd unit declares it. */
  readonly isUnit?: boolean;
}

/** Lists what lnd refuses on a node's command line, whatever its lnd.conf says. */
export function listFlagErrors({ effective, launch }: DeclaredNode) {
  return (effective?.configErrors ?? []).filter(
    ({ position, mayBeSetElsewhere }) =>
      position?.file === launch?.position.file && !mayBeSetElsewhere,
  );
}
