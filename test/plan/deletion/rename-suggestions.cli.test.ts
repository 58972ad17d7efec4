import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { confirmed } from '../../support/cloud/ownership.ts';
import { folder, project } from '../../support/cloud/playbooks.ts';

it.each([
  [['10-web', '20-video'], /^ +(was: \{ display_name: 20-media \})$/m],
  [['05-new', '10-www', '20-video'], /^ +(was: .*)$/m],
])('the was: line that the plan offers for %j renames the folder', async (names, line) => {
  const cloud = await openCloudInside();
  const write = (list: readonly string[], more = {}) =>
    cloud.write({
      steps: [
        folder(
          'folders',
          { parent: ORG, display_name: '{{ iter.name }}', ...more },
          {},
          { loop: { in: list, iterator: 'name' } },
        ),
      ],
    });
  write(['10-web', '20-media']);
  await cloud.applied();
  const { name } = cloud.folderNamed('20-media');
  write(names);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout).toContain('MAYBE_RENAMED');
  write(names, parse(line.exec(stdout)?.[1] ?? ''));
  const applied = await cloud.converge();
  expectExit(applied, 0);
  expect(applied.report.undeclared).toEqual([]);
  expect(cloud.folderNamed('20-video').name).toBe(name);
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it.each([['applied'], ['adopted']])(
  "removes labels that were %s and left the playbook, and keeps other people's",
  async (how) => {
    const cloud = await openCloudInside();
    const write = (more: object) =>
      cloud.write({ steps: [project('web', { project_id: 'acme-web', parent: ORG, ...more })] });
    await cloud.outOfBand('POST', '/v3/projects', {
      projectId: 'acme-web',
      parent: ORG,
      labels: { a: 'x', b: 'y', theirs: 'z' },
    });
    write({ labels: { a: 'x', b: 'y' } });
    expectExit(how === 'applied' ? await cloud.converge() : (await confirmed(cloud, 'adopt', 'playbook.yaml')).done, 0);
    write({ labels: { a: 'x' } });
    expect((await cloud.run(['plan', 'playbook.yaml'])).stdout).toContain('labels.b: y → (removed)');
    await cloud.applied();
    expect(cloud.projectOf('acme-web').labels).toEqual({ a: 'x', theirs: 'z' });
    write({});
    await cloud.applied();
    expect(cloud.projectOf('acme-web').labels).toEqual({ theirs: 'z' });
    expectExit(await cloud.plan('--detailed-exitcode'), 0);
  },
);

it.each([
  [['web', 'ops'], 'iter.team'],
  [{ web: 1, ops: 2 }, 'iter.team.key'],
])('the was: line renames each folder of a nested loop over %j', async (teams, team) => {
  const cloud = await openCloudInside();
  const write = (envs: readonly string[], more = {}) => {
    const loop = [
      { in: teams, iterator: 'team' },
      { in: envs, iterator: 'env' },
    ];
    const input = { parent: ORG, display_name: `{{ ${team} }}-{{ iter.env }}`, ...more };
    cloud.write({ steps: [folder('folders', input, {}, { loop })] });
  };
  const idsOf = (env: string) => ['web', 'ops'].map((name) => cloud.folderNamed(`${name}-${env}`).name);
  write(['prod', 'dev']);
  await cloud.applied();
  const ids = idsOf('dev');
  const envs = ['prod', 'prod', 'new', 'devel'];
  write(envs, { was: { display_name: 'web-dev' } });
  expect((await cloud.run(['plan', 'playbook.yaml'])).stderr).toContain('DUPLICATE_URN');
  write(envs);
  write(envs, parse(/^ +(was: .*)$/m.exec((await cloud.run(['plan', 'playbook.yaml'])).stdout)?.[1] ?? ''));
  await cloud.applied();
  expect(idsOf('devel')).toEqual(ids);
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});
