import {
  profileCaveat,
  safeguardCaveat,
  type TimingSettings,
  toConfLines,
} from "@leaderlab/lnd-timing";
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
        <ProfileOptions
          title="With the handover"
          options={withHandover}
          needsPostgres={settings.database !== "postgres"}
        />
        <ProfileOptions title="Without the handover" options={withoutHandover} />
      </dl>
      <p class="quiet">
        {profileCaveat} <a href="#lesson=frozen">A lesson</a> shows the fence, and the manual's
        “Turn your node into a cluster” installs it with the watchdog.
      </p>
    </section>
  );
}

interface ProfileOptionsProps {
  readonly title: string;
  readonly options: readonly string[];
  /** Whether the data must move first. The handover has been tested only on Postgres. */
  readonly needsPostgres?: boolean;
}

function ProfileOptions({ title, options, needsPostgres }: ProfileOptionsProps) {
  return (
    <div>
      <dt>{options.length === 0 ? title : `${title}, set`}</dt>
      <dd>
        {options.length === 0
          ? `Your lease and leader check are already the tested ones${needsPostgres ? ", but the data must be in Postgres" : ""}.`
          : toConfLines(options).map((line) => <code key={line}>{line}</code>)}
      </dd>
    </div>
  );
}
