import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { describeBuild } from "../config/lnd-build.ts";
import type { LndRelease } from "../config/lnd-release.ts";

/** Creates lnd's Versioner service. */
export function createVersionerService(release: LndRelease): Implementation {
  return implement(lnd.versioner, { GetVersion: () => describeBuild(release) });
}
