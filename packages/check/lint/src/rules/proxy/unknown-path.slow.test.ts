import { sampleFile } from "../../testing/advice/advice-case.ts";
import { brokenHaproxy } from "../../testing/advice/proxy-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROXY006", [
  brokenHaproxy("GET /v1/state", "GET /v1/state/"),
  {
    ...sampleFile("Caddyfile.port"),
    follow: {
      says: ["/v1/state"],
      edit: [["health_port 8080", "health_port 8080\n    health_uri /v1/state"]],
    },
  },
]);
