import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';
import { translateOne } from '../../support/terraform.ts';

const location = 'europe-west1';
const P = `projects/${project}`;
const region = 'europe-west1';

test('a webhook in a state becomes a variable', async () => {
  const { text, held } = await translateOne('cloud_scheduler_job', {
    region: location,
    http_target: [{ uri: 'https://hooks.example/in/canary' }],
  });
  expect([text, held]).toEqual([expect.stringContaining('{{ env.IT_URI'), ['it']]);
});

test('a password that is the word "password" hides its copies, but no block and no field of that name', async () => {
  const cluster = resource(
    'alloydb_cluster.db',
    { id: `${P}/locations/${region}/clusters/db`, initial_user: [{ user: 'ann', password: 'password' }] },
    { sensitive_values: { initial_user: [{ password: true }] } },
  );
  const topic = resource('pubsub_topic.news', { project, name: 'news', labels: { copy: 'password' } });
  const { inputs, text } = await translate(state(cluster, topic));
  expect(inputs['db']).toMatchObject({ initialUser: { user: 'ann', password: '{{ env.DB_PASSWORD }}' } });
  expect(inputs['news']).toMatchObject({ labels: { copy: expect.stringContaining('{{ env.') } });
  expect(text).toContain('initialUser.password needs DB_PASSWORD');
});
