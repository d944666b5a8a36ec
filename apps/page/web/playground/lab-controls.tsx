import { lndStates } from "@leaderlab/lnd-timing";
import type { LiveRun } from "../runs/live-run.ts";
import { apiAddress } from "../screens/host.ts";
import { Button } from "../ui/button.tsx";
import { Command } from "../ui/copy-button.tsx";
import { Fact } from "../ui/fact.tsx";
import { SelectField } from "../ui/fields.tsx";

const speeds = [0.1, 1, 2, 10, 100];
/** A node cannot be held in the last state, because nothing follows it. */
const holdStates = lndStates.filter((state) => state !== "SERVER_ACTIVE");

/** The panel's controls that only a running lab has. */
export function LabControls({ run, selected }: { run: LiveRun; selected: string }) {
  if (run.snapshot === undefined || !run.canAct) return null;
  const { nodes, etcdEndpoints } = run.snapshot;
  const node = nodes.find(({ name }) => name === selected);
  const hold = (state: string) =>
    run.send("PATCH", `nodes/${encodeURIComponent(selected)}/knobs`, { holdIn: state || null });
  return (
    <>
      {nodes.length === 0 && <ProgramHelp endpoints={etcdEndpoints.join(",")} />}
      <LabClock run={run} />
      {node && (
        <div class="lab-hold">
          <SelectField
            label={`Hold ${selected} in`}
            choices={[["", "don't hold"], ...holdStates]}
            value={node.knobs.holdIn ?? ""}
            onChange={hold}
          />
        </div>
      )}
    </>
  );
}

/** Pauses, steps and speeds up the lab's clock. */
export function LabClock({ run }: { run: LiveRun }) {
  if (run.snapshot === undefined || !run.canAct) return null;
  if (!run.snapshot.isOwnEtcd)
    return <p class="quiet">The clock can't be controlled with an external etcd.</p>;
  const { speed } = run.snapshot.time;
  const isPaused = speed === 0;
  const send = (action: string, fields = {}) => run.send("POST", "time", { action, ...fields });
  const choices = [...new Set([...speeds, speed])].map(
    (each) => [String(each), each === 1 ? "real" : `${each} ×`] as const,
  );
  return (
    <>
      <h3>Lab clock</h3>
      <div class="lab-time" data-speed={speed}>
        <Button onClick={() => send(isPaused ? "resume" : "pause")}>
          {isPaused ? "Resume" : "Pause the clock"}
        </Button>
        {isPaused ? (
          <>
            <Button onClick={() => send("step")}>Step to next event</Button>
            <Button onClick={() => send("advance", { ms: 10_000 })}>+ 10 s</Button>
            <Button onClick={() => send("advance", { ms: 60_000 })}>+ 60 s</Button>
          </>
        ) : (
          <SelectField
            label="Speed"
            choices={choices}
            value={String(speed)}
            onChange={(next) => send("speed", { speed: Number(next) })}
          />
        )}
      </div>
    </>
  );
}

/** Explains how to connect a program to a lab that has no lnd nodes. */
function ProgramHelp({ endpoints }: { endpoints: string }) {
  const url = new URL(`${apiAddress}programs`, location.href).href;
  const register = `curl -H 'Content-Type: application/json' -d '{"name":"worker-1"}' ${url}`;
  return (
    <>
      <h3>Connect a program</h3>
      <p class="quiet">
        Take the lock in two terminals, then end its holder. Register a program to give it its own
        link, which you can then break.
      </p>
      <dl class="facts">
        <Fact name="etcd">
          <Command text={endpoints} />
        </Fact>
        <Fact name="lock">
          <Command text={`etcdctl --endpoints=${endpoints} lock jobs`} />
        </Fact>
        <Fact name="register">
          <Command text={register} />
        </Fact>
      </dl>
    </>
  );
}
