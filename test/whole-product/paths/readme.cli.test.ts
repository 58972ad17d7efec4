import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { type JsonObject, objectOf } from '../../../src/core/values/value.ts';
import type { PlanDocument } from '../../support/cloud/contract.ts';
import { closeAfterwards } from '../../support/opened.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { Workplace } from '../interruptions/support/workplace.ts';
import { differencesBetween } from './support/differences.ts';
import { EXCEPTIONS } from './support/exceptions.ts';
import { type Playbook, textOf } from './support/playbooks.ts';

const EDITS: readonly Readonly<Record<string, JsonObject>>[] = [
  { app: { access: 'public', env: { MODE: 'live' }, roles: ['roles/logging.logWriter'] } },
  { app: { invokers: ['user:ann@acme.example'], cpu: 2, memory: '1Gi', min_instances: 1, max_instances: 3 } },
  { db: { flags: { max_connections: 200 }, high_availability: true }, app: { access: 'internal', port: 9000 } },
];

test("the README's service is edited and reverted with exit 0, without prune and dropped_fields", async () => {
  const [, text = ''] = /^```yaml\n(apiVersion.*?)^```/ms.exec(readFileSync(join(ROOT, 'README.md'), 'utf8')) ?? [];
  const { workflow, ...head } = parse(text);
  const playbook: Playbook = { name: 'README', group: 'cookbooks', head, given: [], edited: workflow, files: {} };
  const place = closeAfterwards(new Workplace({ hasProject: false, isInstant: true }));
  const apply = async (edit: (typeof EDITS)[number]) => {
    const steps = playbook.edited.map((step) => ({
      ...step,
      with: { ...objectOf(step['with']), ...edit[String(step['step'])] },
    }));
    place.write('playbook.yaml', textOf(playbook, steps));
    const { digest } = await place.run<PlanDocument>('plan', 'playbook.yaml');
    const { code, printed } = await place.run('apply', 'playbook.yaml', '--confirm', String(digest));
    expect(code, printed).toBe(0);
    return place.moment();
  };
  const fresh = await apply({});
  for (const edit of EDITS) {
    expect(differencesBetween(await apply(edit), fresh)).not.toEqual([]);
    const lines = differencesBetween(await apply({}), fresh).map(({ line }) => line);
    const isExcused = (line: string) => Object.values(EXCEPTIONS).some(({ fits, edit }) => !edit && fits.test(line));
    expect(lines.filter((line) => !isExcused(line))).toEqual([]);
    expect((await place.run('drift', 'playbook.yaml')).code).toBe(0);
  }
}, 120_000);
