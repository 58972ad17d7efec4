import { expect, test } from 'vitest';
import { open, refused } from '../support.ts';

test("a job's new token starts one execution, and no token works twice", async () => {
  const { run } = await open();
  const job = (runExecutionToken: string) => ({
    runExecutionToken,
    template: { taskCount: 2, template: { containers: [{ image: 'a' }] } },
  });
  await run('POST jobs?jobId=j', job('one'));
  await run('PATCH jobs/j', job('one'));
  expect(await run('GET jobs/j')).toMatchObject({ executionCount: 1, latestCreatedExecution: { name: 'j-one' } });
  await run('PATCH jobs/j', job('two'));
  expect(await run('GET jobs/j/executions/j-two')).toMatchObject({ succeededCount: 2 });
  expect(await run('PATCH jobs/j', job('one'))).toEqual(refused("'j-one' already exists"));
});
