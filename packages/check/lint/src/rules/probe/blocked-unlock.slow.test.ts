import { script, until } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const advised = "grep -qw -e LOCKED -e SERVER_ACTIVE";

testAdvice("PROBE026", [
  {
    ...script(`${until("lncli state | grep -q SERVER_ACTIVE").text}lncli unlock --stdin </pw\n`),
    follow: { says: [advised], edit: [["grep -q SERVER_ACTIVE", advised]] },
  },
]);
