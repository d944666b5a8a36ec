import { internalPrograms } from "../adapt-script.ts";
import { date, sleep, waitForJobs } from "./clock.ts";
import { grep } from "./grep.ts";
import { lndinit } from "./lncli.ts";
import { lndClients } from "./lnd-clients.ts";
import { connectToPort, nc, waitForPort } from "./ports.ts";
import { findProcess, ps } from "./processes.ts";
import type { ShellProgram } from "./program.ts";
import { python } from "./python.ts";
import { service } from "./services.ts";
import { shell } from "./shells.ts";
import {
  getent,
  hexDump,
  prints,
  quietPrograms,
  shortenedList,
  succeed,
  tail,
} from "./small-programs.ts";
import { su, timeout, wrapper } from "./wrappers.ts";

const named = (names: string, program: ShellProgram) =>
  names.split(" ").map((name) => [name, program] as const);

/** The programs that we simulate, by name. The shell provides the usual text tools itself. */
export const programs: ReadonlyMap<string, ShellProgram> = new Map([
  ...quietPrograms.map((name) => [name, succeed] as const),
  ...[...lndClients].map(([name, { run }]) => [name, run] as const),
  ...named("lndinit", lndinit),
  ...named("telnet", nc),
  ...named("wait-for-it wait-for-it.sh wait-for wait-for.sh dockerize wait-on", waitForPort),
  ...named("killall", findProcess),
  ...named("ps", ps),
  ...named("systemctl service", service),
  ...named("docker podman docker-compose kubectl oc", wrapper),
  ...named("sudo doas gosu su-exec s6-setuidgid runuser nohup nice ionice stdbuf setsid", wrapper),
  ...named("sh bash dash ash", shell),
  ...named("python python3", python),
  ...named("su", su),
  ...named("timeout", timeout),
  ...named("sleep", sleep),
  ...named("date", date),
  ...named("grep egrep fgrep", grep),
  ...named("getent", getent),
  ...named("tail", tail),
  ...named("xxd hexdump od", hexDump),
  ...named("hostname", prints("localhost")),
  ...named("id", prints("0")),
  ...named("uname", prints("Linux")),
  ...named("nproc", prints("2")),
  ...named(internalPrograms.wait, waitForJobs),
  ...named(internalPrograms.connect, connectToPort),
  ...named(internalPrograms.source, succeed),
  ...named(internalPrograms.shorten, shortenedList),
]);
