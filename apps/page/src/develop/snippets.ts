import { program, quoteForShell } from "@leaderlab/text";

/**
 * Programs that call a node with the variables in `.env`, by language. They use only standard
 * libraries, and a call that every macaroon scope permits. Each lists the newest 100 invoices, as
 * lncli does, because lnd's default is the oldest 100.
 */
const snippets = {
  curl: `. ./.env
HEX=$(od -An -v -tx1 "$LND_MACAROON_PATH" | tr -d ' \\n')
curl --cacert "$LND_CERT_PATH" \\
  -H "Grpc-Metadata-macaroon: $HEX" \\
  "$LND_REST_URL/v1/invoices?reversed=true"`,
  "Node.js": `// node --env-file=.env app.mjs
import { readFileSync } from "node:fs";
import { get } from "node:https";

const { env } = process;
const ca = readFileSync(env.LND_CERT_PATH);
const hex = readFileSync(env.LND_MACAROON_PATH, "hex");
const headers = { "Grpc-Metadata-macaroon": hex };
get(\`\${env.LND_REST_URL}/v1/invoices?reversed=true\`, { ca, headers },
  (response) => response.pipe(process.stdout));`,
  Python: `# set -a; source .env; python3 app.py
import ssl
from os import environ as env
from urllib.request import Request, urlopen

tls = ssl.create_default_context(cafile=env["LND_CERT_PATH"])
with open(env["LND_MACAROON_PATH"], "rb") as file:
    headers = {"Grpc-Metadata-macaroon": file.read().hex()}
url = env["LND_REST_URL"] + "/v1/invoices?reversed=true"
print(urlopen(Request(url, headers=headers), context=tls).read().decode())`,
  Go: `// set -a; source .env; go run app.go
package main

import ("crypto/tls"; "crypto/x509"; "encoding/hex"; "io"; "net/http"; "os")

func must[T any](value T, err error) T {
	if err != nil { panic(err) }
	return value
}

func main() {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(must(os.ReadFile(os.Getenv("LND_CERT_PATH"))))
	client := http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}}
	macaroon := must(os.ReadFile(os.Getenv("LND_MACAROON_PATH")))
	request := must(http.NewRequest("GET", os.Getenv("LND_REST_URL")+"/v1/invoices?reversed=true", nil))
	request.Header.Set("Grpc-Metadata-macaroon", hex.EncodeToString(macaroon))
	must(io.Copy(os.Stdout, must(client.Do(request)).Body))
}`,
  lncli: `. ./.env
lncli --network="$LND_NETWORK" \\
  --rpcserver="$LND_GRPC_HOST" \\
  --tlscertpath="$LND_CERT_PATH" \\
  --macaroonpath="$LND_MACAROON_PATH" \\
  listinvoices`,
} as const;

export type SnippetLanguage = keyof typeof snippets;

export const snippetLanguages = Object.keys(snippets) as SnippetLanguage[];

/** Returns a snippet for a node's `restUrl`. It runs the lncli in `binPath`, so that it needs no other. */
export function formatSnippet(language: SnippetLanguage, restUrl: string, binPath: string | null) {
  const lncli = binPath === null ? `${program} lncli` : quoteForShell(`${binPath}/lncli`);
  return snippets[language]
    .replace("node:https", `node:${restUrl.split(":")[0]}`)
    .replace(/^lncli /m, () => `${lncli} \\\n  `);
}
