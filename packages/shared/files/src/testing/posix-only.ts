import { isWindows } from "../system/platform.ts";

/** The options of a test that needs what Windows lacks, or does differently. */
export const posixOnly = {
  skip: isWindows() && "needs the paths, modes, links, sockets or shell of a POSIX system",
};
