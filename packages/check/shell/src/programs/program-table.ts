import { internalPrograms } from "../machine/adapt-script.ts";
import { date, sleep, waitForJobs } from "./clock.ts";
import { grep } from "./grep.ts";
import { hexdump, od, xxd } from "./hex-dumps.ts";
import { lndinit } from "./lncli.ts";
import { lndClients } from "./lnd-clients.ts";
import { connectToPort, nc, waitForPort } from "./ports.ts";
import { kill, ps } from "./processes.ts";
import type { ShellProgram } from "./program.ts";
import { python } from "./python.ts";
import { service, systemctl } from "./services.ts";
import { shell } from "./shells.ts";
import {
  echo,
  envsubst,
  hostname,
  install,
  opaque,
  opaquePrograms,
  printAbridged,
  prints,
  quietPrograms,
  succeed,
  tail,
} from "./small-programs.ts";
import { su, timeout, wrapper } from "./wrappers.ts";

const entriesFor = (names: string, program: ShellProgram) =>
  names.split(" ").map((name) => [name, program] as const);

/** The programs that we simulate, by name. The shell provides the usual text tools itself. */
export const programs: ReadonlyMap<string, ShellProgram> = new Map([
  ...quietPrograms.map((name) => [name, succeed] as const),
  ...opaquePrograms.map((name) => [name, opaque] as const),
  ...[...lndClients].map(([name, { run }]) => [name, run] as const),
  ...entriesFor("lndinit", lndinit),
  ...entriesFor("telnet", nc),
  ...entriesFor("wait-for-it wait-for-it.sh wait-for wait-for.sh dockerize wait-on", waitForPort),
  ...entriesFor("kill pkill killall", kill),
  ...entriesFor("ps", ps),
  ...entriesFor("systemctl", systemctl),
  ...entriesFor("service", service),
  ...entriesFor("docker podman docker-compose kubectl oc", wrapper),
  ...entriesFor(
    "sudo doas gosu su-exec s6-setuidgid runuser nohup nice ionice stdbuf setsid tini dumb-init",
    wrapper,
  ),
  ...entriesFor("sh bash dash ash", shell),
  ...entriesFor("python python3", python),
  ...entriesFor("su", su),
  ...entriesFor("timeout", timeout),
  ...entriesFor("sleep", sleep),
  ...entriesFor("date", date),
  ...entriesFor("grep egrep fgrep", grep),
  ...entriesFor("tail", tail),
  ...entriesFor("install", install),
  ...entriesFor("xxd", xxd),
  ...entriesFor("hexdump", hexdump),
  ...entriesFor("od", od),
  ...entriesFor("hostname", hostname),
  ...entriesFor("envsubst", envsubst),
  ...entriesFor("id", prints({ "-u": "0", "-g": "0", "-un": "root", "-gn": "root" })),
  ...entriesFor("uname", prints({ "": "Linux", "-s": "Linux" })),
  ...entriesFor("nproc", prints({ "": "2" })),
  ...entriesFor(internalPrograms.wait, waitForJobs),
  ...entriesFor(internalPrograms.connect, connectToPort),
  ...entriesFor(`${internalPrograms.source} ${internalPrograms.test}`, succeed),
  ...entriesFor(internalPrograms.lookUp, echo),
  ...entriesFor(internalPrograms.shorten, printAbridged),
]);
