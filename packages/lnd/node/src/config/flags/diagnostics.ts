import { accepted, testBuild } from "../flag-row.ts";

/** Flags for profiling, metrics, logging and lnd's own tests. */
export const diagnosticsRows = {
  pprof: [
    accepted("pprof.cpuprofile", "string"),
    accepted("pprof.profile", "string"),
    accepted("pprof.blockingprofile", "int"),
    accepted("pprof.mutexprofile", "int"),
  ],
  prometheus: [
    accepted("prometheus.listen", "string", "127.0.0.1:8989"),
    accepted("prometheus.enable", "bool"),
    accepted("prometheus.perfhistograms", "bool"),
  ],
  logging: [accepted("logging.no-commit-hash", "bool")],
  console: [
    accepted("logging.console.disable", "bool"),
    accepted("logging.console.no-timestamps", "bool"),
    accepted("logging.console.call-site", "string", "off", { choices: ["off", "short", "long"] }),
  ],
  file: [
    accepted("logging.file.disable", "bool"),
    accepted("logging.file.no-timestamps", "bool"),
    accepted("logging.file.call-site", "string", "off", { choices: ["off", "short", "long"] }),
    accepted("logging.file.compressor", "string", "gzip", { choices: ["gzip", "zstd"] }),
    accepted("logging.file.max-files", "int", "10"),
    accepted("logging.file.max-file-size", "int", "20"),
  ],
  dev: [
    testBuild("dev.processchannelreadywait", "time.Duration"),
    testBuild("dev.reservationtimeout", "time.Duration"),
    testBuild("dev.zombiesweeperinterval", "time.Duration"),
    testBuild("dev.unsafedisconnect", "bool"),
    testBuild("dev.maxwaitnumblocksfundingconf", "uint32"),
    testBuild("dev.unsafeconnect", "bool"),
    testBuild("dev.force-channel-close-confs", "uint32"),
    testBuild("dev.min-fwd-history-age", "time.Duration"),
  ],
} as const;
