import { configTexts } from "../../common/config-texts.ts";
import { FlagError } from "../../common/flag-error.ts";
import { isUnixUrl } from "./etcd-url.ts";
import type { Settings } from "./settings.ts";

const maxPort = 65_535;

/** Throws FlagError if --control is not a port number, or if etcd listens only on Unix sockets. */
export function checkControl(settings: Settings): void {
  const value = settings.text("control");
  if (value === "" && !settings.has("control")) return;
  if (!/^\d{1,5}$/.test(value) || Number(value) > maxPort) {
    throw new FlagError(configTexts.control(value));
  }
  const [first] = settings.urls("listen-client-urls");
  if (first === undefined || isUnixUrl(first)) throw new FlagError(configTexts.controlNeedsPort);
}
