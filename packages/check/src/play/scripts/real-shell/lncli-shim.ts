/** Where lncli calls are answered, and the token that shows they come from one of our probes. */
export interface LncliServerAddress {
  readonly port: number;
  /** Identifies the calling run; known only to that run. */
  readonly token: string;
}

/**
 * The `lncli` on a probe's PATH. It sends the call to the server, and passes on the output and exit code. It is a shell
 * script because probes run often, and bash starts ten times as fast as Node.
 *
 * It sends the token, the number of arguments, each with its length in bytes, and the same for variables. The reply has
 * chunks: a `1` (stdout), `2` (stderr) or `0` (the end), a length or the exit code, and that many bytes.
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
  IFS= read -r -d '' -N "$length" text <&3
  if [ "$kind" = 1 ]; then printf '%s' "$text"; else printf '%s' "$text" >&2; fi
done
exit 1
`;
}

/** The same for machines without bash. */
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
let held = Buffer.alloc(0);
server.on("data", (bytes) => {
  held = Buffer.concat([held, bytes]);
  for (;;) {
    const end = held.indexOf(10);
    if (end < 0) return;
    const [kind, length] = held.subarray(0, end).toString().split(" ").map(Number);
    if (kind === 0) process.exit(length);
    if (held.length < end + 1 + length) return;
    require("node:fs").writeSync(kind, held.subarray(end + 1, end + 1 + length));
    held = held.subarray(end + 1 + length);
  }
});
server.on("error", () => process.exit(1));
server.on("close", () => process.exit(1));
`;
  return `#!/bin/sh\nexec '${node}' -e '${program}' -- "$@"\n`;
}
