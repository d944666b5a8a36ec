import { profileCaveat, safeguardCaveat, type TimingSettings } from "@leaderlab/lnd-timing";
import { recommendOptions } from "../../src/your-cluster/recommend.ts";

/** What to run and what to set, for the settings that the user has entered. */
export function Recommendation({ settings }: { settings: TimingSettings }) {
  const { withHandover, withoutHandover } = recommendOptions(settings);
  return (
    <section class="answer recommendation" aria-live="polite">
      <h2>Recommendation</h2>
      <p class="sentence">
        <strong>Run lnd on Postgres with the watchdog, its handover and the fence.</strong> Note
        that {safeguardCaveat}.
      </p>
      <dl class="profiles">
        <ProfileOptions title="With the handover" options={withHandover} />
        <ProfileOptions title="Without the handover" options={withoutHandover} />
      </dl>
      <p class="quiet">
        {profileCaveat} <a href="#lesson=frozen">A lesson</a> shows the fence, and the manual's
        “Turn your node into a cluster” installs it with the watchdog.
      </p>
    </section>
  );
}

function ProfileOptions({ title, options }: { title: string; options: readonly string[] }) {
  return (
    <div>
      <dt>{options.length === 0 ? title : `${title}, set`}</dt>
      <dd>
        {options.length === 0
          ? "Your lease and leader check are already the tested ones."
          : options.map((option) => <code key={option}>{option}</code>)}
      </dd>
    </div>
  );
}
