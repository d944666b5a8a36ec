import { minWatchdogTtlSeconds } from "@leaderlab/lnd-timing";
import { recommendedTtlSeconds } from "../../src/course/curriculum.ts";
import { allowsWatchdog } from "../../src/run-link.ts";
import { describeInterventions } from "../../src/view/safeguards.ts";
import { Command } from "../ui/copy-button.tsx";
import { SelectField } from "../ui/fields.tsx";
import { Menu } from "../ui/menu.tsx";
import type { LiveRun } from "./live-run.ts";
import type { SimulatedRun } from "./simulated-run.ts";

const recommendedTtl = `${recommendedTtlSeconds}s`;

/** The settings that replay a simulation's faults: the lease, the fence and the watchdog. */
export function SafeguardSwitches({ run }: { run: SimulatedRun }) {
  const { spec, downtime } = run;
  const { ttl } = spec.scenario;
  const ttls = [...new Set(["6s", "30s", "60s", "90s", recommendedTtl, ttl])].map(
    (each) =>
      [each, each.replace("s", each === recommendedTtl ? " s (recommended)" : " s")] as const,
  );
  const isTtlShort = !allowsWatchdog(ttl);
  const hint = isTtlShort
    ? `The watchdog needs a TTL of ${minWatchdogTtlSeconds} s or more.`
    : "A change replays your faults.";
  return (
    <div class="safeguards">
      {(["fence", "watchdog"] as const).map((name) => (
        <button
          type="button"
          key={name}
          role="switch"
          aria-checked={spec.scenario[name] === true}
          disabled={!run.canAct || (name === "watchdog" && isTtlShort)}
          onClick={() => run.replayWith({ [name]: !spec.scenario[name] })}
        >
          {name === "fence" ? "Fence" : "Watchdog"}
        </button>
      ))}
      <Menu caption="About">{() => <Definitions />}</Menu>
      <SelectField
        label="Lease TTL"
        choices={ttls}
        value={ttl}
        onChange={(next) => run.replayWith({ ttl: next })}
      />
      <p class={downtime.before ? undefined : "quiet"} role="status">
        {downtime.before ? `Longest downtime: ${downtime.before} → ${downtime.now}` : hint}
      </p>
    </div>
  );
}

/** Which safeguards a live lab has, what each just did, and how to turn them on. */
export function SafeguardStatus({ run: { player, snapshot } }: { run: LiveRun }) {
  const { state, safeguards } = player;
  if (state.nodes.length < 2) return null;
  // The user's own Postgres may have the real fence, of which the lab knows nothing.
  const fence = safeguards?.fence ? "on" : snapshot?.postgres ? "not simulated" : "off";
  const caption = `Fence ${fence} · Watchdog ${safeguards?.watchdog ? "on" : "off"}`;
  const help = () => (
    <>
      <Definitions />
      <p>A lab simulates them if you start it with their flags:</p>
      <Command text="npx --no leaderlab up --proxy --fence --watchdog" />
      <a href="#seed=1&do=10s.cut.lnd-1:etcd">Try them on a simulated split brain</a>
    </>
  );
  return (
    <div class="safeguards">
      {safeguards && <Menu caption={caption}>{help}</Menu>}
      <p role="status">{describeInterventions(state)}</p>
    </div>
  );
}

function Definitions() {
  return (
    <p>
      With <b>the fence</b>, the data is in Postgres, which serves only the node that opened it
      last. <b>The watchdog</b> kills a node that loses its election key, or is about to. Use both
      against a split brain.
    </p>
  );
}
