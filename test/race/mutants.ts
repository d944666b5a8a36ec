/** A correct worker with one safeguard removed. */
export interface Mutant {
  /** The worker that is run, as `correctWorkers` names it. */
  readonly worker: string;
  /** The file that is edited. Default: the worker. */
  readonly file?: string;
  readonly name: string;
  /** A text that occurs once in the file, and its replacement. */
  readonly edit: readonly [from: string, to: string];
  /** Why the mutant is still correct, if it is. */
  readonly equivalent?: string;
}

const mutate = (worker: string, edits: readonly Omit<Mutant, "worker">[], file?: string) =>
  edits.map((edit): Mutant => ({ worker, ...(file && { file }), ...edit }));

const python = mutate("repaired.py", [
  {
    name: "ignores who got the key",
    edit: ["lease) is None:", 'lease) == "":'],
  },
  { name: "takes the key without a lease", edit: ['leader", lease)', 'leader")'] },
  {
    name: "has no deadline",
    edit: ["while time.monotonic() < deadline:", "while True:"],
  },
  {
    name: "ignores a TTL of 0 as the leader",
    edit: ["deadline - sent_at)) == 0:", "deadline - sent_at)) < 0:"],
  },
  {
    name: "renews without a timeout",
    edit: ["timeout=min(0.5, deadline - sent_at)", "timeout=None"],
  },
  {
    name: "takes an error for a renewal",
    edit: ["                    pass\n", "                    deadline = sent_at + TTL - MARGIN\n"],
  },
  {
    name: "has no margin",
    edit: ["MARGIN = 0.7", "MARGIN = 0"],
    equivalent: "the margin is for clock drift, and all copies share one clock",
  },
  {
    name: "ignores a TTL of 0 as a standby",
    edit: ["keep_alive(lease) == 0:", "keep_alive(lease) < 0:"],
    equivalent: "etcd refuses to put a key with an expired lease",
  },
  {
    name: "never revokes its lease",
    edit: ["etcd.revoke(lease)", "pass"],
    equivalent: "the lease expires",
  },
]);

const javaScript = mutate("repaired.mjs", [
  { name: "ignores who got the key", edit: ["return succeeded;", "return true;"] },
  { name: "takes the key without a lease", edit: [".lease(id))", ")"] },
  {
    name: "takes an error for a renewal",
    edit: ["} catch {\n          return;\n        }", "} catch {}"],
  },
  {
    name: "releases the lock on SIGTERM while it works",
    edit: [
      "  isShuttingDown = true;\n  stopWork();",
      "  isShuttingDown = true;\n  client.delete().key(key).exec();",
    ],
  },
  {
    name: "counts the TTL from the response",
    edit: ["untilMs = askedMs +", "untilMs = performance.now() +"],
  },
  {
    name: "does not check its deadline before it starts",
    edit: ["if (performance.now() >= untilMs) return;\n    console.log", "console.log"],
    equivalent: "its timer stops it before it has done any work",
  },
]);

const exitsOnLoss = mutate(
  "second-set/right_exits_on_loss.py",
  [
    { name: "ignores who got the key", edit: ["if token is None:", "if False:"] },
    { name: "works for longer than the TTL", edit: ["VALID_FOR = 2.2", "VALID_FOR = 4.4"] },
    { name: "ignores a TTL of 0", edit: ["sent_at)) > 0 else 0", "sent_at)) >= 0 else 0"] },
    {
      name: "takes an error response for a renewal",
      edit: [
        "    except (OSError, KeyError, ValueError):\n",
        "    except (etcd.urllib.error.HTTPError, KeyError):\n        return sent_at + VALID_FOR\n    except (OSError, ValueError):\n",
      ],
    },
    { name: "renews without a timeout", edit: ["min(1, deadline - sent_at)", "None"] },
    {
      name: "does not wait for the key to be free",
      edit: ["while etcd.get(KEY) is not None:", "while False:"],
      equivalent: "the transaction checks it again",
    },
  ],
  "second-set/common.py",
);

const queue = mutate("second-set/right_queue.py", [
  {
    name: "waits only for the key ahead of its own",
    edit: [
      "    while True:\n        sent_at = now()\n        if etcd.keep_alive(lease) == 0:\n            return\n        if min(list_queue()) == revision:",
      "    ahead = max((other for other in list_queue() if other < revision), default=0)\n    while True:\n        sent_at = now()\n        if etcd.keep_alive(lease) == 0:\n            return\n        if ahead not in list_queue():",
    ],
  },
  {
    name: "stays in the queue without a lease",
    edit: ["keep_alive(lease) == 0:", "keep_alive(lease) < 0:"],
    equivalent: "it cannot lead without its key, and an empty queue makes it start again",
  },
  {
    name: "does not look for its own key",
    edit: ["min(list_queue()) == revision", "min(list_queue()) >= revision"],
    equivalent: "it has just renewed the key's lease",
  },
]);

const threads = mutate("second-set/right_fenced_threads.py", [
  {
    name: "renews after its work has failed",
    // Timeouts don't trigger the bug, because a busy machine causes them before the first fault. After any other I/O
    // error, the copy renews until its lease is gone: giving up the lock at a missed deadline would hide the bug.
    edit: [
      "except OSError:\n            pass",
      [
        "except OSError as error:",
        '    while "timed out" not in str(error) and renew(lease, now() + 1) > 0:',
        "        time.sleep(0.2)",
      ].join("\n        "),
    ],
  },
  {
    name: "keeps its thread after the deadline",
    edit: ["while now() < deadline:", "while True:"],
  },
  {
    name: "sends no fencing token",
    edit: ["etcd.report(token)", "etcd.report()"],
    equivalent: "it still stops by its own clock",
  },
]);

const redis = mutate("examples/race/redis_lock.py", [
  { name: "sets the key without NX", edit: ['"NX", ', ""] },
  { name: "has no deadline", edit: ["if sent_at >= deadline and not IS_FAULTY:", "if False:"] },
  { name: "takes an error for a renewal", edit: ['if reply == ":1":', "if True:"] },
  { name: "renews without a timeout", edit: ["timeout=0.3", "timeout=None"] },
  {
    name: "renews with PERSIST",
    edit: ["'pexpire', KEYS[1], 3000)", "'persist', KEYS[1]) * 0 + 1"],
  },
  {
    name: "renews without checking the owner",
    edit: ["redis.call('get', KEYS[1]) == ARGV[1]", "true"],
    equivalent: "it renews only before its deadline, while the key is still its own",
  },
]);

const postgres = mutate("examples/race/advisory-lock.mjs", [
  { name: "ignores who got the lock", edit: [".rows[0].locked", ".rows[0]"] },
  { name: "never checks its session", edit: ['flag === "--faulty"', "true"] },
  { name: "checks without a timeout", edit: [", query_timeout: 1000", ""] },
  { name: "leaves its old session open", edit: ["client.connection.stream.destroy();", ""] },
]);

/** The mutants of every correct worker. */
export const mutants: readonly Mutant[] = [
  ...python,
  ...javaScript,
  ...exitsOnLoss,
  ...queue,
  ...threads,
  ...redis,
  ...postgres,
];

/** Returns the mutant of this worker with this name. */
export function getMutant(worker: string, name: string): Mutant {
  const found = mutants.find((mutant) => mutant.worker.endsWith(worker) && mutant.name === name);
  if (found === undefined) throw new Error(`${worker} has no mutant "${name}".`);
  return found;
}
