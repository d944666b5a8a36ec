import { sampleFile } from "../../testing/advice/advice-case.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("START006", [
  {
    ...sampleFile("lnd-misspelt.conf"),
    follow: { says: ["sample-lnd.conf"], edit: [["certfile", "cert_file"]] },
  },
]);
