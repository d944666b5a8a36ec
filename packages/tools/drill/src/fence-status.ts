/** Judges `lnd_fence.status`, which shows what no call to lnd can, such as data outside the fence. */
import type { Inspection } from "./inspect.ts";
import { DrillEnd, type FenceStatus, fail } from "./model.ts";
import type { Observer } from "./observer.ts";

/** The first version that reports what a node owns or can write outside the fence. */
const minVersion = 3;
/** The drill itself resolves this problem, by letting every node take over. */
const untriedLogin = "no node has taken over with this login yet";

const inconclusive = (message: string, repair: string) =>
  new DrillEnd("inconclusive", { check: "fence", message, repair });

/** Follows the fence's status through a drill. Each method throws a DrillEnd unless the status is clean. */
export class FenceStatusCheck {
  readonly #observer: Observer;
  #status: FenceStatus | undefined;

  constructor(observer: Observer) {
    this.#observer = observer;
  }

  /** Reads the status. Call it once for each leader. */
  async inspect({ config }: Inspection): Promise<void> {
    const { deployment, notTested } = this.#observer;
    if (deployment.readFence === undefined) {
      if (config?.["db.backend"] === "postgres")
        notTested.add("the fence's status (pass --postgres)");
      return;
    }
    const previous = this.#status && getHolder(this.#status);
    this.#status = await readStatus(deployment.readFence);
    checkProblems(this.#status, untriedLogin);
    const holder = getHolder(this.#status);
    if (holder !== undefined && holder !== previous) return;
    throw inconclusive(
      holder === undefined
        ? "no login holds the fence"
        : `${holder} still holds the fence after the failover`,
      "Check that --postgres names this cluster's database, and that each node has a login of its own.",
    );
  }

  /** Reports the last status, once every node has taken over. */
  finish(): void {
    if (this.#status === undefined) return;
    checkProblems(this.#status);
    const message = "the fence's status has no problem, and its holder changed at each failover";
    this.#observer.options.onFinding({ check: "fence", status: "pass", message });
  }
}

const getHolder = ({ logins }: FenceStatus) => logins.find(({ holdsFence }) => holdsFence)?.login;

async function readStatus(read: () => Promise<FenceStatus | undefined>): Promise<FenceStatus> {
  const status = await read().catch((error: Error) => {
    throw inconclusive(
      `the fence's status could not be read: ${error.message}`,
      "Correct --postgres or PGPASSWORD.",
    );
  });
  if (status === undefined) {
    throw fail("fence", "the database of --postgres has no fence", {
      repair: "Correct --postgres, or install the fence as docs/reference/fence.md describes.",
    });
  }
  if (status.version >= minVersion) return status;
  throw inconclusive(
    `version ${status.version} of the fence does not report what is outside it`,
    "Run the current fence.sql in lnd's database. lnd can keep running.",
  );
}

function checkProblems({ logins }: FenceStatus, tolerated?: string): void {
  for (const { login, problem, remedy: repair } of logins) {
    if (problem === undefined || problem === tolerated) continue;
    const subject = login === undefined ? "" : ` with ${login}`;
    throw fail("fence", `the fence has a problem${subject}: ${problem}`, repair ? { repair } : {});
  }
}
