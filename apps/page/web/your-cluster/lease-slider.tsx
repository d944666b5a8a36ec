import { seconds, type TimingSettings } from "@leaderlab/lnd-timing";
import { useState } from "preact/hooks";
import { recommendedCheckSeconds, recommendedTtlSeconds } from "../../src/course/curriculum.ts";
import { describeConflict, weighLease } from "../../src/your-cluster/answers.ts";

const minTtlSeconds = 2;
const bars = [
  ["downtimeMs", "After a crash, no node serves for up to"],
  ["safeOutageMs", "An etcd outage causes no split brain if under"],
] as const;

/** Shows what another lease would cost and what it would buy. */
export function LeaseSlider({ settings }: { settings: TimingSettings }) {
  const [ttlSeconds, setTtlSeconds] = useState(settings.ttlSeconds);
  const maxTtlSeconds = Math.max(300, settings.ttlSeconds);
  const [own, chosen] = [
    weighLease(settings, settings.ttlSeconds),
    weighLease(settings, ttlSeconds),
  ];
  const scaleMs = weighLease(settings, maxTtlSeconds).downtimeMs;
  const markPosition = (recommendedTtlSeconds - minTtlSeconds) / (maxTtlSeconds - minTtlSeconds);
  const conflict = describeConflict(settings, ttlSeconds);
  return (
    <section class="answer" data-part="lease">
      <h2>A longer lease rides out longer etcd outages, and makes every failover slower</h2>
      <div class="lease-bars">
        <label for="lease">
          <code>cluster.leader-session-ttl={ttlSeconds}</code>
        </label>
        <div>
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
            <option value={recommendedTtlSeconds} />
          </datalist>
          <small class="lease-mark quiet" style={{ "--position": `${100 * markPosition}%` }}>
            Without the watchdog: {recommendedTtlSeconds} s, with a check every{" "}
            {recommendedCheckSeconds} s
          </small>
        </div>
        {bars.map(([name, caption]) => (
          <>
            <p data-figure={name}>
              {caption} <strong>{seconds(chosen[name])}</strong>
              {chosen[name] !== own[name] && (
                <span class="quiet"> (yours: {seconds(own[name])})</span>
              )}
            </p>
            <div
              class="lease-bar"
              data-figure={name}
              style={{ width: `${(100 * chosen[name]) / scaleMs}%` }}
            />
          </>
        ))}
      </div>
      <p class={conflict.isProblem ? "bad" : "quiet"}>{conflict.text}</p>
    </section>
  );
}
