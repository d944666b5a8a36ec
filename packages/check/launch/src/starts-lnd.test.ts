import assert from "node:assert/strict";
import { test } from "node:test";
import { scriptStartsLnd, startsLnd } from "./starts-lnd.ts";

test("a command starts lnd if lnd is the program that ends up running", () => {
  for (const script of [
    "lnd",
    "/usr/local/bin/lnd --configfile=/etc/lnd.conf >>/var/log/lnd 2>&1 &",
    'mkdir -p /data && A=1 exec gosu lnd lnd "$@"',
    "if true; then\n  exec lnd \\\n  --alias=a\nfi",
    "sh -ec 'sleep 1; exec lnd'",
    "su lnd -c 'lnd --alias=a'",
    "bash /bin/watchdog.sh lnd",
    "chpst -u lnd:lnd lnd",
    "op run -- lnd",
    "my-wrapper lnd --lnddir=/data",
    'set -- lnd "$@"',
    'BIN=/opt/lnd\nexec "$BIN" --alias=a',
    `exec \${LND:-lnd}`,
    "docker run --rm --name node -v /data:/root/.lnd lightninglabs/lnd:v0.21.2-beta --alias=a",
    "docker start -a lnd",
    "docker run --rm --no-hosts lightninglabs/lnd",
    "docker run corp/node --bitcoin.node=neutrino",
    "nerdctl run lightninglabs/lnd",
    "ip netns exec vpn /usr/bin/lnd",
    "start-stop-daemon --start --exec /usr/bin/lnd",
    "my-wrapper -v lnd --alias=a --lnddir=/data",
    "my-wrapper --provider=aws lnd --configfile=/etc/lnd.conf",
    "setpriv --reuid=1000 --clear-groups lnd",
    "systemd-cat -t lnd lnd",
    "flock /run/lock -c 'lnd --alias=a'",
    "runuser -l lnd -c 'lnd --alias=a'",
    "/opt/lnd-debug --lnddir=/data",
  ])
    assert.ok(scriptStartsLnd(script), script);
});

test("the word lnd among another program's arguments starts nothing", () => {
  for (const script of [
    "/usr/local/bin/shop --backend lnd",
    "shop --backend lnd --db.host=db",
    "shop serve lnd --port 80",
    "lnd --version",
    "gosu lnd lncli state",
    "chpst -u lnd shop",
    "chown -R lnd /data; cp /tmp/lnd /usr/bin/lnd",
    "journalctl -u lnd --no-pager",
    'echo "then run; lnd --lnddir=/data"',
    "true # ; lnd --lnddir=/data",
    "cat <<EOF\nlnd --lnddir=/data\nEOF\n",
    "case $1 in\n  lnd) true ;;\nesac",
    "lnd() { lncli $1; }",
    "watchdog.sh shop --backend lnd",
    "docker run --name lnd -v /data/lnd:/root/.lnd corp/shop --backend lnd",
    "docker exec lnd lncli state",
    "docker run lightninglabs/loop --rpclisten=0.0.0.0:11010",
    "docker run --entrypoint lncli lightninglabs/lnd --lnddir=/data unlock",
    "command -v lnd",
    "mkdir -p -- /data/lnd; pgrep -x -- lnd",
    "chmod +x /usr/bin/lnd; monitor --process /usr/bin/lnd",
    "su lnd /bin/backup.sh",
    "runuser -l lnd -c shop",
    "flock /var/lock/lnd -c backup",
    "backup lnd --db.host=db",
    "/entrypoint.sh --backend lnd",
    "lnd-backup --lnddir=/data",
  ])
    assert.ok(!scriptStartsLnd(script), script);
});

test("a command is followed into the scripts that it runs, but not forever", () => {
  const scripts = new Map([
    ["/start.sh", "#!/bin/sh\nexec /run.sh"],
    ["/run.sh", "exec lnd"],
    ["/loop.sh", "/loop.sh"],
  ]);
  const starts = (...argv: string[]) => startsLnd(argv, (path) => scripts.get(path));
  assert.ok(starts("chpst", "-u", "lnd", "/run.sh"));
  assert.deepEqual(
    [starts("bash", "-e", "/start.sh"), starts("cat", "/run.sh"), starts("/loop.sh")],
    [true, false, false],
  );
});
