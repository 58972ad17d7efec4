import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { applySchema, planSchema } from '../../support/cloud/contract.ts';
import { ORG, parsed } from '../../support/cloud/google.ts';
import { playbookText, project, type Step } from '../../support/cloud/playbooks.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

export function rehearsal() {
  const cwd = temporaryFolder();
  const run = (...argv: readonly string[]) => infraInside([...argv, '--emulator'], { cwd });
  const plan = async (steps: readonly Step[], defaults = {}, ...flags: readonly string[]) => {
    writeFileSync(join(cwd, 'p.yaml'), playbookText({ steps, defaults: { reconcile: 'enforce', ...defaults } }));
    const ended = await run('plan', 'p.yaml', '--format', 'json', ...flags);
    return { ...ended, plan: parsed(ended, planSchema) };
  };
  const apply = async (steps: readonly Step[], defaults = {}) => {
    const ended = await run('apply', '--confirm', (await plan(steps, defaults)).plan.digest ?? '', '--format', 'json');
    return { ...ended, report: parsed(ended, applySchema) };
  };
  return { state: join(cwd, '.infra/emulator/google.json'), run, plan, apply };
}

export const shop = project('shop', { project_id: 'acme-shop', parent: ORG });
