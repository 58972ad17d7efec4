import { expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { blockedBy } from '../../support/edits.ts';

it("sends a view's columns after its create, and with each new query", async () => {
  const schema = (mode = 'NULLABLE') => ({ fields: [{ name: 'a', type: 'STRING', mode, description: 'A' }] });
  const cloud = await openProject();
  const steps = (query: string, mode?: string) => [
    google('it', 'bigquery.datasets.tables.ensure', {
      name: `${PROJECT}/datasets/d/tables/v`,
      view: { query },
      schema: schema(mode),
    }),
  ];
  const { writes, plan } = await applySteps(cloud, steps('SELECT 1'));
  expect(writes.map(({ body }) => Object(body).schema)).toEqual([undefined, schema()]);
  expect(stepAt(plan, 'it').would_call).toHaveLength(2);
  expect((await applySteps(cloud, steps('SELECT 2'))).writes).toMatchObject([{ body: { schema: schema() } }]);
  cloud.declare(steps('SELECT 2', 'REQUIRED'));
  expect(stepAt((await cloud.plan()).plan, 'it')).toMatchObject(blockedBy('NULLABLE'));
});
