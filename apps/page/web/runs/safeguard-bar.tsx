import {
  isSimulationOptimistic,
  minWatchdogTtlSeconds,
  profiles,
  timingCaveats,
} from "@leaderlab/lnd-timing";
import { program } from "@leaderlab/text";
import { allowsWatchdog } from "../../src/run-link.ts";
import { describeChange, safeguardNames, tradeOffs } from "../../src/setting-change.ts";
import { formatFigure } from "../../src/view/harm.ts";
import { areSafeguardsRelevant, describeInterventions } from "../../src/view/safeguards.ts";
import { Command } from "../ui/copy-button.tsx";
import { SelectField } from "../ui/fields.tsx";
import { HarmBars } from "../ui/harm-bars.tsx";
import { Menu } from "../ui/menu.tsx";
import type { LiveRun } from "./live-run.ts";
import type { SimulatedRun } from "./simulated-run.ts";

/** The settings that replay a simulation's faults: the lease and the safeguards. */
export function SafeguardSwitches({ run }: { run: SimulatedRun }) {
  const { spec } = run;
  const { ttl } = spec.scenario;
  const { withHandover, withoutHandover } = profiles;
  const [short, long] = [`${withHandover.ttlSeconds}s`, `${withoutHandover.ttlSeconds}s`];
  const best = spec.scenario.handover ? short : long;
  const advice = new Map([
    [short, " (with handover)"],
    [best, " (recommended)"],
  ]);
  const ttls = [...new Set(["6s", "30s", "60s", "90s", short, long, ttl])]
    .sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10))
    .map((each) => [each, each.replace("s", ` s${advice.get(each) ?? ""}`)] as const);
  const isTtlShort = !allowsWatchdog(ttl);
  const hint = isTtlShort
    ? `The watchdog needs a TTL of ${minWatchdogTtlSeconds} s or more.`
    : "A change replays your faults.";
  return (
    <div class="safeguards">
      {safeguardNames.map((name) => (
        <button
          type="button"
          key={name}
          role="switch"
          aria-checked={spec.scenario[name] === true}
          disabled={!run.canAct || (name !== "fence" && isTtlShort)}
          onClick={() => run.replayWith({ [name]: !spec.scenario[name] })}
        >
          {tradeOffs[name].name}
        </button>
      ))}
      <SelectField
        label="Lease TTL"
        choices={ttls}
        value={ttl}
        onChange={(next) => run.replayWith({ ttl: next })}
      />
      <p class="quiet" role="status">
        {hint}
      </p>
      <Menu caption="About">{() => <Definitions />}</Menu>
    </div>
  );
}

/** What the last change of a setting did to the same faults, and why. */
export function ReplayComparison({ run: { comparison, spec } }: { run: SimulatedRun }) {
  if (comparison === undefined) return null;
  const { before, after } = comparison;
  const { fence, watchdog } = spec.scenario;
  const isUnguardedEtcd = !fence && isSimulationOptimistic(spec.scenario);
  const active = [...before.active, ...after.active];
  const { title, labels, tradeOff } = describeChange(before.settings, after.settings, active);
  return (
    <HarmBars title={title} labels={labels} harms={[before.harm, after.harm]}>
      {before.harmOnEtcd && (
        <p>
          The fence needs Postgres, so both runs use it. With the data in etcd, the downtime was{" "}
          {formatFigure(before.harmOnEtcd.downtime)} (split brain:{" "}
          {formatFigure(before.harmOnEtcd.splitBrain)}).
        </p>
      )}
      <p>
        <b>{tradeOff.name}:</b> {tradeOff.gain} <b>Trade-off:</b> {tradeOff.cost}
        {isUnguardedEtcd && ` ${timingCaveats.simulation}`}
        {watchdog && after.harm.splitBrain.ms > 0 && ` ${timingCaveats.watchdog}`}
      </p>
    </HarmBars>
  );
}

/** Which safeguards a live lab has, what each just did, and how to turn them on, once that matters. */
export function SafeguardStatus({ run: { player, snapshot } }: { run: LiveRun }) {
  const { state, safeguards } = player;
  if (state.nodes.length < 2 || !areSafeguardsRelevant(safeguards, player.events)) return null;
  // The user's own Postgres may have the real fence, of which the lab knows nothing.
  const fence = safeguards?.fence ? "on" : snapshot?.postgres ? "not simulated" : "off";
  const caption = `Fence ${fence} · Watchdog ${safeguards?.watchdog ? "on" : "off"}`;
  const help = () => (
    <>
      <Definitions />
      <p>A lab simulates them if you start it with their flags:</p>
      <Command text={`${program} up --proxy --fence --watchdog --handover`} />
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
  return safeguardNames.map((name) => (
    <p key={name}>
      <b>{tradeOffs[name].name}:</b> {tradeOffs[name].gain}
    </p>
  ));
}
