import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { REDACTED } from '../../../src/core/values/redaction-marks.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { OUTPUTS, openNeeds, published, writeBase } from '../../support/scenes/needs.ts';
import { CANARY, openWatched, SERVICE, service } from '../../support/scenes/secrets.ts';

const DATABASE = `postgres://app:${CANARY}@10.0.0.3/shop`;

test('plan, apply and output hide the outputs that a step would hide', async () => {
  const { cloud, run, write, applyWatched, watchedJson, leaks } = await openWatched();
  write([service({ API_KEY: '{{ workload.word }}' })], { word: `${CANARY}-3` });
  const outputs = {
    url: DATABASE,
    waiting: `postgres://app:${CANARY}@{{ steps.web.resource.uid }}/shop`,
    filtered: `postgres://app:${CANARY}@{{ steps.web.resource.uid | upper }}/shop`,
    joined: `{{ 'postgres://app:${CANARY}@' ~ steps.web.resource.uid }}`,
    api_token: `${CANARY}{{ steps.web.resource.uid | upper }}`,
    db_password: `${CANARY}-4`,
    db: { user: 'app', password: `${CANARY}-5` },
    copy: 'key {{ workload.word }}',
    service: '{{ steps.web.resource.name }}',
  };
  cloud.writeText('playbook.yaml', yamlText({ ...parse(cloud.readText('playbook.yaml')), outputs }));
  for (const format of ['human', 'markdown', 'html']) await run('plan', 'playbook.yaml', '--format', format);
  await applyWatched();
  const hidden = Object.fromEntries(Object.keys(outputs).map((name) => [name, REDACTED]));
  expect(await watchedJson('output', 'playbook.yaml')).toMatchObject({
    outputs: { ...hidden, db: { user: 'app', password: REDACTED }, service: SERVICE },
  });
  expect((await run('output', 'playbook.yaml', 'url')).text).toContain('is a secret');
  expect(leaks()).toEqual(['playbook.yaml']);
});

test('a published output that becomes secret is withdrawn without its old value', async () => {
  const stacks = await openNeeds();
  writeBase(stacks, { ...OUTPUTS, hook: CANARY });
  await stacks.confirmFlat('apply --stack base');
  writeBase(stacks, { ...OUTPUTS, hook: `{{ '${CANARY}' | secret }}` });
  for (const format of ['human', 'json', 'markdown']) {
    const { output } = await stacks.runFlat(`plan --stack base --format ${format}`);
    expect(output).toMatch(/SECRET_IN_LOG/);
    expect(output).not.toContain(CANARY);
  }
  await stacks.confirmFlat('apply --stack base');
  expect(published(stacks)).not.toHaveProperty('hook');
  for (const line of ['plan --stack base', 'log show --format json', 'log show', 'history --format json'])
    expect((await stacks.runFlat(line)).output, line).not.toMatch(/SECRET_IN_LOG|canary/);
});
