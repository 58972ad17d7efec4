import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { expectExit, ORG } from '../../support/cloud/google.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PROJECTS = 'google.cloudresourcemanager.projects';
const ID = 'acme-open-intents';

const grant = (verb: 'ensure' | 'remove', project: string, keys: object = {}) => ({
  action: `${PROJECTS}.iam.${verb}_binding`,
  input: { project_id: project, role: 'roles/viewer', member: 'user:ann@acme.example' },
  ...keys,
});

it('exec hides the unrecorded fact of a dry step from a later step with an open intent', async () => {
  const cwd = temporaryFolder();
  const exec = async (log: string, ...tools: readonly object[]) => {
    const workflow = tools.map((tool, at) => ({ step: `s${at}`, tool: { kind: 'provider', ...tool } }));
    const defaults = { stack: 'prod', reconcile: 'enforce', dry_run: false };
    const playbook = { apiVersion: 'infra/v1', metadata: { name: 'grants' }, defaults, workflow };
    writeFileSync(join(cwd, 'steps.yaml'), JSON.stringify(playbook));
    const ended = await infraInside(['exec', 'steps.yaml', '--emulator', '--eventlog', log], { cwd });
    expectExit(ended, 0);
    return JSON.parse(ended.stdout.trim().split('\n').at(-1) ?? '').data;
  };
  const interrupt = async (tool: object) => {
    await exec('log.jsonl', tool);
    const rows = readFileSync(join(cwd, 'log.jsonl'), 'utf8');
    writeFileSync(join(cwd, 'log.jsonl'), rows.slice(0, rows.indexOf('\n', rows.lastIndexOf('"provider.intent"')) + 1));
  };
  const { resource } = await exec('log.jsonl', {
    action: `${PROJECTS}.ensure`,
    input: { project_id: ID, parent: ORG },
  });
  const number = resource.name.replace('projects/', '');

  // One grant gets two open intents: a protected one by the project's id, and one by its number.
  await interrupt(grant('ensure', ID, { protect: true }));
  const { plan_digest: confirm } = await exec('other.jsonl', grant('remove', ID, { dry_run: true }));
  await exec('other.jsonl', grant('remove', ID, { confirm }));
  await interrupt(grant('ensure', number));

  const removal = grant('remove', number, { dry_run: true });
  const alone = await exec('log.jsonl', removal);
  const afterReport = await exec('log.jsonl', grant('ensure', ID, { reconcile: 'report', dry_run: true }), removal);
  expect(afterReport.plan).toEqual(alone.plan);
});
