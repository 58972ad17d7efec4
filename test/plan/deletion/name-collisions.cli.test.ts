import { describe, expect, it } from 'vitest';
import { type Cloud, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { openProjectWith } from '../../support/cloud/resources.ts';
import { rewinding } from '../../support/cloud/shared-set-up.ts';
import { methodsOf, REFUSE, topic, zone } from '../support/replacing.ts';

describe('records that cannot exist together', () => {
  const record = (type: string, value: string, tool = {}) =>
    google(
      'www',
      'dns.managedZones.rrsets.ensure',
      { project: 'acme-logs', zone: 'acme', name: 'www.a.example.', type, rrdatas: [value] },
      tool,
    );
  const [A, CNAME] = [record('A', '203.0.113.1'), record('CNAME', 'cdn.example.')];
  const withRecord = rewinding(() => openProjectWith([zone('a.example.'), A]));

  async function editedTo(...steps: readonly Step[]): Promise<Cloud> {
    const cloud = await withRecord();
    cloud.declare([zone('a.example.'), ...steps]);
    return cloud;
  }

  it('are swapped by a delete and then a create, which resumes', async () => {
    const cloud = await editedTo(CNAME);
    expect(stepAt((await cloud.plan('--no-prune')).plan, 'www').diagnostics).toMatchObject([
      { code: 'CONFLICT' },
      { code: 'OTHER_RESOURCE' },
    ]);
    cloud.emulator.addFault({ method: 'POST', nth: 1, action: REFUSE });
    const { report } = await cloud.converge('--prune');
    expect(report.steps.map(({ outcome }) => outcome)).toEqual(['noop', 'deleted', 'failed']);
    expect(stepAt(report, 'www').diagnostics[0]?.code).toBe('DELETES_FIRST');
    expectExit(await cloud.apply(report.digest, '--prune'), 0);
    expect(methodsOf(cloud)).toEqual(['DELETE', 'POST', 'POST']);
  });

  it('get no offer of --prune in a plan that prunes, and keeps the old one', async () => {
    const cloud = await editedTo(record('A', '203.0.113.1', { protect: true }));
    await cloud.converge();
    cloud.declare([zone('a.example.'), CNAME]);
    const [conflict] = stepAt((await cloud.plan('--prune')).plan, 'www').diagnostics;
    expect(conflict).toMatchObject({ code: 'CONFLICT', hint: expect.stringContaining('so that both can exist') });
    expect(conflict?.hint).not.toContain('--prune');
  });

  it('keep the old one if a dependency of the new one fails', async () => {
    const cloud = await editedTo({ ...topic(), step: 'first' }, { ...CNAME, depends_on: ['first'] });
    cloud.emulator.addFault({ method: 'PUT', action: REFUSE });
    await cloud.converge('--prune');
    expect(methodsOf(cloud)).toEqual(['PUT']);
  });

  it('are the only ones whose delete goes first', async () => {
    const cloud = await editedTo(record('AAAA', '2001:db8::1'));
    await cloud.converge('--prune');
    expect(methodsOf(cloud)).toEqual(['POST', 'DELETE']);
  });
});
