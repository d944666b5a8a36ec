import { profiles, seconds, type TimingSettings } from "@leaderlab/lnd-timing";
import { useState } from "preact/hooks";
import { describeConflict, weighLease } from "../../src/your-cluster/answers.ts";
import { HarmBars } from "../ui/harm-bars.tsx";

const minTtlSeconds = 2;

/** Shows what another lease would cost and what it would buy. */
export function LeaseSlider({ settings }: { settings: TimingSettings }) {
  const [ttlSeconds, setTtlSeconds] = useState(settings.ttlSeconds);
  const maxTtlSeconds = Math.max(300, settings.ttlSeconds);
  const [own, chosen] = [
    weighLease(settings, settings.ttlSeconds),
    weighLease(settings, ttlSeconds),
  ];
  const conflict = describeConflict(settings, ttlSeconds);
  return (
    <section class="answer" data-part="lease">
      <h2>A longer lease trades more downtime for less split brain</h2>
      <div class="lease-slider">
        <label for="lease">
          <code>cluster.leader-session-ttl={ttlSeconds}</code>
        </label>
        <input
          id="lease"
          type="range"
          list="lease-marks"
          min={minTtlSeconds}
          max={maxTtlSeconds}
          value={ttlSeconds}
          onInput={({ currentTarget }) => setTtlSeconds(currentTarget.valueAsNumber)}
        />
        <datalist id="lease-marks">
          <option value={profiles.withoutHandover.ttlSeconds} />
        </datalist>
      </div>
      {ttlSeconds === settings.ttlSeconds ? (
        <p class="quiet">Move the slider to compare another lease with yours.</p>
      ) : (
        <HarmBars
          labels={[`your ${settings.ttlSeconds} s lease`, `${ttlSeconds} s lease`]}
          harms={[own.harm, chosen.harm]}
          headings={["Downtime after a crash", "Split brain in a partition"]}
        />
      )}
      <p>No lease prevents split brain after a long freeze.</p>
      <p data-part="safe-outage">
        With a {ttlSeconds} s lease, an etcd outage of under{" "}
        <strong>{seconds(chosen.safeOutageMs)}</strong> causes no split brain.
        {chosen.safeOutageMs !== own.safeOutageMs &&
          ` With your ${settings.ttlSeconds} s lease, that limit is ${seconds(own.safeOutageMs)}.`}
      </p>
      <p class={conflict.isProblem ? "bad" : "quiet"}>{conflict.text}</p>
    </section>
  );
}
