import { isIP } from "node:net";
import { networkInterfaces } from "node:os";
import { tryListen } from "@leaderlab/rpc/ports";
import { OptionError } from "../messages/lab-error.ts";
import { loopback } from "./lab-options.ts";
import type { LabSettings } from "./lab-settings.ts";

/** The names under which Docker, Podman and the Android emulator reach their host. */
const guestNames = ["host.docker.internal", "host.containers.internal", "10.0.2.2"];

/** Rejects with an OptionError if this machine cannot listen on one of the requested addresses. */
export async function checkListenAddresses({
  listen,
  apiListen,
  etcdListen,
}: LabSettings): Promise<void> {
  const addresses = { listen, apiListen, etcdListen };
  for (const [option, host] of Object.entries(addresses)) {
    const code = host === loopback ? undefined : await tryListen(0, host);
    if (code === undefined) continue;
    throw new OptionError(
      (spell) =>
        `${spell(option)}: cannot listen on ${host} (${code}). Pass an address of this machine, or 0.0.0.0 for all of them.`,
    );
  }
}

/**
 * Returns the names and addresses, besides loopback, that the nodes' certificates must contain. A
 * stored lab always includes the names that containers use, so that they cause no renewal later. A
 * lab with a seed leaves out the machine's addresses, so that every machine gets the same certificate.
 */
export function listCertificateHosts({ listen, dir, seed }: LabSettings): readonly string[] {
  if (listen !== loopback && !isWildcard(listen)) return [listen, ...guestNames];
  if (seed !== undefined) return guestNames;
  if (listen === loopback) return dir === undefined ? [] : guestNames;
  // IPv6 privacy addresses change daily, and would renew the certificate each time.
  const addresses = Object.values(networkInterfaces())
    .flatMap((entries) => entries ?? [])
    .filter(({ family, internal }) => family === "IPv4" && !internal);
  return [...addresses.map(({ address }) => address), ...guestNames];
}

/** Returns the lnd flags that decide which hosts a new certificate covers. */
export function listCertificateFlags(settings: LabSettings): readonly string[] {
  const toFlag = (host: string) => `--${isIP(host) ? "tlsextraip" : "tlsextradomain"}=${host}`;
  const flags = listCertificateHosts(settings).map(toFlag);
  return settings.seed === undefined ? flags : [...flags, "--tlsdisableautofill"];
}

/** Whether an address stands for every interface. */
function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "::";
}
