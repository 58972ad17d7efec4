import { expect, vi } from 'vitest';
import { edit } from '../../../support/ci/repository.ts';
import { appending, openPipeline, withoutTerminal } from '../support/pipeline.ts';
import { followPage, type Reader } from '../support/reader.ts';
import { expectAbridged, expectShown } from '../support/shown.ts';

vi.setConfig({ testTimeout: 240_000 });

const relabel = (team: string) => (folder: string) => edit(folder, 'playbook.yaml', /team: \w+/, `team: ${team}`);

async function setUp(reader: Reader) {
  await reader.after('Setting up');
  for (const name of ['dev', 'prod']) reader.edit('acme-ci', `acme-${name}`, `envs/${name}.yaml`);
  return openPipeline(reader, ['playbook.yaml']);
}

followPage('docs/ci.md', {
  'Running from pull requests': async (reader) => {
    const { lastComment } = await (await setUp(reader)).merge(relabel('shop'));
    expectShown(lastComment(), reader.take().replace(/(?<=`)[0-9a-f]{7}…/g, '…'));
  },
  'Setting up': withoutTerminal,
  'The workflow': async (reader) => {
    await reader.after('Setting up');
    expectAbridged(reader.read('.github/workflows/infra.yml'), reader.take());
  },
  'When apply fails': async (reader) => {
    const { cloud, merge, run } = await setUp(reader);
    const { event, lastComment } = await merge(relabel('shop'));
    cloud.emulator.addFault({ method: 'PATCH', path: 'topics', nth: 1, action: { kind: 'respond', status: 400 } });
    await run(event, 7);
    expectShown(lastComment(), reader.take());
    expect(await run(event)).toContain('prod:topic: changed');
  },
  'Run a job again': async (reader) => {
    const { cloud, merge, run } = await setUp(reader);
    const { event } = await merge(relabel('shop'));
    await run(event);
    expectShown(await run(event), reader.take());
    const rollback = { topic: { labels: { team: 'platform' } }, updateMask: 'labels' };
    await cloud.outOfBand('PATCH', '/v1/projects/acme-prod/topics/events-prod', rollback, 'pubsub');
    expectShown(await run(event, 5), reader.take());
  },
  'A late approval': async (reader) => {
    const { merge, run } = await setUp(reader);
    const [old, revert] = [await merge(relabel('shop')), await merge(relabel('platform'))];
    expectShown(await run(old.event, 5), reader.take());
    await run(revert.event);
  },
  'Two merges wait': async (reader) => {
    const { merge, run } = await setUp(reader);
    const release = await merge(relabel('shop'));
    const hotfix = await merge(appending('playbook.yaml', '      ackDeadlineSeconds: 60\n'));
    await run(release.event);
    expectShown(await run(hotfix.event), reader.take());
  },
  'Add an environment or a stack': async (reader) => {
    await reader.after('Setting up');
    reader.playbook = 'playbook.yaml';
    reader.write('envs/qa.yaml', 'project: acme-qa\n');
    await reader.rest();
    reader.remove('bootstrap.yaml', '.github/workflows');
    await reader.type('infra init --ci github --project acme-ci --repository-id 4711');
    expect(reader.read('.github/workflows/infra.yml')).toContain('environment: infra-apply-qa');
    expect(reader.read('pipeline-access.yaml')).toContain('apply-qa');
  },
  'Write your own jobs': async (reader) => {
    await reader.after('Setting up');
    expectAbridged(reader.read('.github/workflows/infra.yml'), reader.take());
  },
  'Preview each pull request': async (reader) => {
    withoutTerminal(reader);
    await reader.type('infra init --ci github --previews --project acme-ci --repository-id 4711');
    const names = reader.take().match(/gs:\S+|\S+@\S+/g) ?? [];
    expect(names).toHaveLength(2);
    for (const name of names) expect(reader.read('.github/workflows/infra-previews.yml')).toContain(name);
  },
});
