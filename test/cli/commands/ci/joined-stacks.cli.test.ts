// The jobs that `init` writes for stacks that need each other.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { type CiEvent, FORGES, type ForgeKind } from '../../../support/ci/forge.ts';
import { ended, openPull } from '../../../support/ci/pull.ts';
import { edit, succeed } from '../../../support/ci/repository.ts';
import { argumentsOf, jobFor } from '../../../support/ci/runner.ts';

const HEAD = 'apiVersion: infra/v1\nmetadata: { name: main }\ndefaults: { reconcile: enforce }\nworkflow:\n';
const ORG = `${HEAD}  - step: folder
    action: google.cloudresourcemanager.folders.ensure
    input: { parent: organizations/42, display_name: Teams }
outputs: { folder: "{{ steps.folder.resource.name }}" }
`;
const TEAM = `${HEAD}  - step: project
    action: google.cloudresourcemanager.projects.ensure
    input: { project_id: "acme-{{ infra.stack }}", parent: "{{ needs.org.outputs.folder }}" }
`;
const STACKS = `stacks:
  sandbox: { playbooks: [p.yaml] }
  shop: { playbooks: [team.yaml], needs: [org] }
  org: { playbooks: [org.yaml] }
  blog: { playbooks: [team.yaml], needs: [org] }
  "pr-*": { playbooks: [team.yaml], needs: [sandbox], ephemeral: true }
`;

async function openRepository(kind: ForgeKind) {
  const opened = await openPull(kind);
  const { cwd, forge, ci } = opened;
  for (const [file, text] of Object.entries({ 'org.yaml': ORG, 'team.yaml': TEAM, 'infra.yaml': STACKS }))
    writeFileSync(join(cwd, file), text);
  await succeed(`init --ci ${kind} --project acme-ci --parent organizations/42 --repository-id 4711`, { cwd });
  /** Runs the command line of the matrix's last job on the emulator. */
  const run = (event: CiEvent) => {
    const job = jobFor(cwd, forge, event);
    const line = [...argumentsOf(job).slice(1), '--emulator'].join(' ');
    return ci(line, event, { INFRA_PIPELINE: job.env['INFRA_PIPELINE'] });
  };
  const owners = async () => {
    const { owned } = JSON.parse(await succeed('log owned --emulator --format json', { cwd }));
    return owned.map(({ stack }: { stack: string }) => stack).sort();
  };
  return { ...opened, run, owners };
}

test('stacks that needs joins share a line of the matrix, which must have each new stack', async () => {
  const { cwd, pull, run } = await openRepository('github');
  const { jobs } = parse(readFileSync(join(cwd, '.github/workflows/infra.yml'), 'utf8'));
  expect(jobs.plan.strategy.matrix.include).toEqual([
    { stack: 'sandbox', select: '--stack sandbox' },
    { stack: 'org-group', select: '--stacks org,blog,shop' },
  ]);
  edit(cwd, 'infra.yaml', '  blog:', '  wiki: { playbooks: [team.yaml], needs: [org] }\n  blog:');
  expect(await run({ name: 'pull_request', pull })).toMatchObject(ended(3, 'add it to the --stacks'));
});

test.each(FORGES)('%s: one pull request builds all of them, and one job checks them', async (kind) => {
  const { forge, pull, run, owners } = await openRepository(kind);
  expect(await run({ name: 'pull_request', pull })).toMatchObject({ code: 0 });
  expect(pull.comments).toHaveLength(1);
  expect(await run(forge.merge(pull))).toMatchObject({ code: 0 });
  expect(await owners()).toEqual(['blog', 'org', 'shop']);
  expect(await run({ name: 'schedule' })).toMatchObject({ code: 0 });
});

test.each(FORGES)('%s: a deferred stack waits for a pull request of its own', async (kind) => {
  const { cwd, forge, pull, run, owners } = await openRepository(kind);
  edit(cwd, 'team.yaml', '    action:', '    when: "{{ needs.org.outputs.folder != \'\' }}"\n    action:');
  await run({ name: 'pull_request', pull });
  expect(pull.comments[0]?.body).toContain('Merging does not apply `blog`, `shop`.');
  const merge = forge.merge(pull);
  expect(await run(merge)).toMatchObject(ended(2, 'Open another pull request'));
  expect((await run(merge)).code).toBe(2);
  expect(await owners()).toEqual(['org']);

  const second = forge.open();
  await run({ name: 'pull_request', pull: second });
  expect(await run(forge.merge(second))).toMatchObject({ code: 0 });
  expect(await owners()).toEqual(['blog', 'org', 'shop']);
});

test('infra ci names the comment after its --stacks, in any order', async () => {
  const { forge, pull, ci } = await openRepository('gitlab');
  expect(await ci('plan --stacks shop,org -- --emulator')).toMatchObject({ code: 0 });
  expect(await ci('apply --stacks org,shop -- --emulator', forge.merge(pull))).toMatchObject({ code: 0 });
  expect(await ci('preview --all -- --emulator')).toMatchObject({ code: 3 });
});
