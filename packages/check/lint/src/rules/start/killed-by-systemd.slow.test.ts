import { sampleFile } from "../../testing/advice/advice-case.ts";
import { startPost } from "../../testing/advice/cluster-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("START004", [
  {
    ...sampleFile("lnd-notify.service"),
    follow: { says: ["TimeoutStartSec=infinity"], edit: [["10min", "infinity"]] },
  },
  {
    ...sampleFile("lnd-watchdog.service"),
    follow: { says: ["Remove WatchdogSec"], edit: [["WatchdogSec=2min\n", ""]] },
  },
  {
    ...startPost,
    follow: {
      says: ["Remove the ExecStartPost"],
      edit: startPost.text.replace(/ExecStartPost.*\n/, ""),
    },
  },
]);
