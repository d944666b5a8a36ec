import { soundEnvoy } from "../../testing/advice/proxy-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROXY009", [
  {
    variant: "Envoy",
    file: "envoy.yaml",
    text: soundEnvoy.replace("routes: [{", "$&request_headers_to_remove: [cookie, Macaroon], "),
    follow: { says: ["off the list"], edit: [[", Macaroon", ""]] },
  },
]);
