import { singleQuote } from "@leaderlab/text";

/** The port on which lncli calls are answered, and the token that authorizes them. */
export interface LncliServerAddress {
  readonly port: number;
  /** Identifies the calling run, and is known only to it. */
  readonly token: string;
}

/**
 * Returns the `lncli` script for a probe's PATH. It forwards the call to the server, and relays the
 * output and exit code. It is written in bash, which starts ten times faster than Node, and must
 * work in macOS's bash 3.2.
 *
 * A request is the token, the number of arguments, each argument prefixed with its length in bytes,
 * and then the variables in the same form. The reply is a series of frames: `1` (stdout) or `2`
 * (stderr) with a length and that many bytes, and finally `0` with the exit code.
 */
export function bashShim(bash: string, { port, token }: LncliServerAddress): string {
  return `#!${bash}
LC_ALL=C
exec 3<>/dev/tcp/127.0.0.1/${port} || exit 1
send() { printf '%d\\n' "$#"; for text; do printf '%d\\n%s' "\${#text}" "$text"; done; }
variables=()
for name in "\${!LNCLI_@}"; do variables+=("$name=\${!name}"); done
{ printf '%s\\n' ${token}; send "$@"; send "\${variables[@]}"; } >&3
while read -r kind length <&3; do
  [ "$kind" = 0 ] && exit "$length"
  IFS= read -r -d '' -n "$length" text <&3
  if [ "$kind" = 1 ]; then printf '%s' "$text"; else printf '%s' "$text" >&2; fi
done
exit 1
`;
}

/** Returns the same shim for machines without bash. */
export function nodeShim(node: string, { port, token }: LncliServerAddress): string {
  const program = `
const server = require("node:net").connect(${port}, "127.0.0.1");
const send = (texts) => Buffer.concat([Buffer.from(texts.length + "\\n"), ...texts.flatMap((text) => {
  const bytes = Buffer.from(text);
  return [Buffer.from(bytes.length + "\\n"), bytes];
})]);
const variables = Object.entries(process.env).filter(([name]) => name.startsWith("LNCLI_")).map((pair) => pair.join("="));
server.write("${token}\\n");
server.write(send(process.argv.slice(1)));
server.write(send(variables));
let buffered = Buffer.alloc(0);
server.on("data", (bytes) => {
  buffered = Buffer.concat([buffered, bytes]);
  for (;;) {
    const end = buffered.indexOf(10);
    if (end < 0) return;
    const [kind, length] = buffered.subarray(0, end).toString().split(" ").map(Number);
    if (kind === 0) process.exit(length);
    if (buffered.length < end + 1 + length) return;
    require("node:fs").writeSync(kind, buffered.subarray(end + 1, end + 1 + length));
    buffered = buffered.subarray(end + 1 + length);
  }
});
server.on("error", () => process.exit(1));
server.on("close", () => process.exit(1));
`;
  return `#!/bin/sh\nexec ${singleQuote(node)} -e ${singleQuote(program)} -- "$@"\n`;
}
