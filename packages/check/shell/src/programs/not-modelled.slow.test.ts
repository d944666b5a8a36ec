import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeIn } from "../judge-in.ts";

const serves = "lncli state | grep -q SERVER_ACTIVE";
const url = "https://localhost:8080/v1/state";
const onLeader = async (script: string) =>
  (await judgeIn(["SERVER_ACTIVE", "nothing-listening"], `${script} && ${serves}`))[0];

test("a probe that rests on a flag, verb or output that is not modelled has an unknown result", async () => {
  for (const script of [
    'systemctl status lnd | grep -q "active (running)"',
    "systemctl show -p MainPID lnd | grep -q =",
    "systemctl is-enabled lnd",
    "systemctl is-active lnd-unlock",
    "service lnd status | grep -q running",
    "ps -o comm= -p 1 | grep -qx lnd",
    "ps aux | grep -q bitcoind",
    "pgrep -f 'lnd --bitcoin'",
    "pgrep -a lnd | grep -q mainnet",
    "kill -0 1234",
    "nc -zv localhost 10009 2>&1 | grep -q succeeded",
    "nc -zu localhost 10009",
    "telnet localhost 10009 </dev/null",
    `curl -sk --proxy socks5://tor:9050 ${url}`,
    `curl -sk -D - ${url} | grep -q 200`,
    `curl -skv ${url} 2>&1 | grep -q TLSv1.3`,
    `curl -sk -o /dev/null -w '%{content_type}' ${url} | grep -q json`,
    `wget -q --method=PUT --no-check-certificate ${url}`,
    `dockerize -wait ${url}`,
    "grpcurl -insecure -format text localhost:10009 lnrpc.State/GetState",
    "echo 41 | xxd -r -p | grep -q A",
    "echo A | od -c | grep -q A",
    "ip addr | grep -q eth0",
    "getent hosts lnd | grep -q ^10",
    "uname -m | grep -q x86",
    "id lnd",
    "docker exec -d lnd lncli state",
    "lncli state | jq --seq -e .state",
    "lncli state | grep --line-buffered --label=a -q state",
  ])
    assert.equal(await onLeader(script), "unknown", script);
});

test("a probe that uses only what is modelled has a result", async () => {
  for (const script of [
    "systemctl status lnd >/dev/null",
    "systemctl show -p ActiveState lnd | grep -q ActiveState=active",
    "ps aux | awk '$11 == \"lnd\"' | grep -q lnd",
    "timeout 5 sh -c 'nc -z localhost 10009'",
    `curl -ski ${url} | grep -q '200 OK'`,
    `wget -q --spider --no-check-certificate ${url}`,
    "docker compose exec -T lnd lncli state",
  ])
    assert.equal(await onLeader(script), "yes", script);
});
