const { failOver } = require("./fail-over.cjs");

jest.setTimeout(120_000);
afterEach(() => jest.useRealTimers());

test("a lab fails over with fake timers that precede the import", async () => {
  jest.useFakeTimers({ now: 0 });
  const lab = await require("leaderlab").startLab({ nodes: 2 });
  expect(jest.getTimerCount()).toBe(0);
  await failOver(lab);
});

test("a lab fails over with legacy fake timers that follow the start", async () => {
  const lab = await require("leaderlab").startLab({ nodes: 2, clock: "virtual" });
  jest.useFakeTimers({ legacyFakeTimers: true });
  await failOver(lab);
  expect(jest.getTimerCount()).toBe(0);
});

test("Jest's matchers accept leaderlab's errors", async () => {
  const { startLab } = require("leaderlab");
  await expect(startLab({ nodes: -1 })).rejects.toThrow(/nodes must be/);
  await expect(startLab({ peers: Promise.resolve([]) })).rejects.toThrow(/a promise/);
});

test("leaderlab accepts the sandbox's bytes and signals", async () => {
  const { createRealClock } = require("leaderlab/clock");
  const { createEtcd3Client } = require("leaderlab/election/etcd3");
  const etcd = await require("leaderlab/etcd").startEtcd();
  const client = createEtcd3Client({ endpoints: [etcd.endpoint], clock: createRealClock() });
  try {
    const key = new Uint8Array([97]);
    expect((await client.get({ key }, new AbortController().signal)).kvs).toEqual([]);
    const controller = new AbortController();
    const pending = client.get({ key }, controller.signal);
    controller.abort(new Error("given up"));
    await expect(pending).rejects.toThrow("given up");
  } finally {
    client.close();
    await etcd.stop();
  }
});

test("leaderlab reads the variables that a test sets", async () => {
  process.env.GREETING = "hello";
  const race = await require("leaderlab/race").startRace();
  try {
    const copy = await race.run("sh", "-c", 'echo "says $GREETING"');
    await copy.awaitLine("says hello");
  } finally {
    await race.stop();
  }
});
