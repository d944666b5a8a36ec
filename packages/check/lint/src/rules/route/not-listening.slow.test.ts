import { envoy, mistake } from "../../testing/advice/entry-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("ROUTE002", [
  mistake(
    "gRPC on localhost",
    envoy,
    ["rpclisten=0.0.0.0:10009", "rpclisten=localhost:10009"],
    "Set rpclisten=0.0.0.0:10009",
    ["localhost:10009", "0.0.0.0:10009"],
  ),
  mistake(
    "health checks of a node without REST",
    envoy,
    ["--restlisten=0.0.0.0:8080", "--norest"],
    "Remove norest, and set restlisten=0.0.0.0:8080",
    ["--norest", "--restlisten=0.0.0.0:8080"],
  ),
]);
