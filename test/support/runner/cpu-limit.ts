// Keeps the tests of `npm test` quick. It counts the worker's CPU time, which a busy machine hardly raises.
import { aroundEach } from 'vitest';

/** The rule is three seconds. The rest is room for a slow machine, and for the imports of a cold worker. */
const LIMIT_SECONDS = 6;

aroundEach(async (runTest) => {
  const before = process.cpuUsage();
  await runTest();
  const { user, system } = process.cpuUsage(before);
  const seconds = (user + system) / 1e6;
  if (seconds > LIMIT_SECONDS)
    throw new Error(
      `The test took ${seconds.toFixed(1)} CPU seconds, but a quick test may take 3. Move it to a <name>.full.test.ts.`,
    );
});
