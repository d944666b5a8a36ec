import { script, until } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE005", [
  {
    ...script(`${until("lncli state | grep -q LOCKED").text}lncli unlock --stdin </run/password\n`),
    follow: { says: ["grep -w LOCKED"], edit: [["grep -q", "grep -qw"]] },
  },
]);
