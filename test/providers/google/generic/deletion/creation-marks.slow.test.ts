// Somebody deletes a bucket and makes another of its name while a write is under way.
import { describe, expect, onTestFinished, test } from 'vitest';
import { at, codesOf, digestOf, House, reportOf } from '../../../../support/in-memory/house.ts';
import { playbookOf, type StepMaker } from '../../../../support/in-memory/playbooks.ts';
import { google, openRig, RATE_LIMIT } from '../../../support/google-rig.ts';
import { afterFirstRead, STALE } from '../../../support/writer.contract.ts';

const BUCKET = '/storage/v1/b/acme-files';
const bucket = (labels = {}) =>
  google(
    'it',
    'storage.buckets.ensure',
    { name: 'acme-files', project: 'acme-base', location: 'US', labels },
    { stack: 'pr-1' },
  );
const DELETE = google('it', 'storage.buckets.delete', { name: 'acme-files' }, { stack: 'pr-1' });

async function open({ isEphemeral }: { readonly isEphemeral: boolean }) {
  const rig = await openRig();
  onTestFinished(() => rig.close());
  const house = new House(rig.providers);
  const apply = async (step: StepMaker, afterPlan?: () => Promise<unknown>) => {
    const playbook = { ...playbookOf([step]), ...(isEphemeral && { ephemeralStack: 'pr-1' }) };
    const confirm = digestOf(await house.plan(playbook));
    const ports = afterPlan && house.ports({ pool: afterFirstRead(house.ports().pool, afterPlan) });
    const { outcome, diagnostics } = at(reportOf(await house.apply(playbook, { confirm }, ports)), 'it');
    return { outcome, codes: codesOf(diagnostics.filter(({ severity }) => severity === 'error')) };
  };
  const make = () => rig.stranger('POST', '/storage/v1/b?project=acme-base', { name: 'acme-files' });
  const makeAgain = () => rig.stranger('DELETE', BUCKET).then(make);
  const fill = () => rig.stranger('POST', `/upload${BUCKET}/o?uploadType=media&name=data.csv`);
  const entry = async () => [...(await house.log.read('cloud')).model.owned.values()][0];
  return { rig, apply, make, makeAgain, fill, entry };
}

describe('a namesake is not touched if it comes', () => {
  test('just before a delete', async () => {
    const { rig, apply, makeAgain } = await open({ isEphemeral: false });
    await apply(bucket());
    expect(await apply(DELETE, makeAgain)).toEqual(STALE);
    expect(rig.writes).toHaveLength(1);
  });

  test('just before an emptying', async () => {
    const { rig, apply, makeAgain, fill } = await open({ isEphemeral: true });
    await apply(bucket());
    expect(await apply(DELETE, () => makeAgain().then(fill))).toEqual(STALE);
    expect(rig.writes).toHaveLength(1);
  });

  test.each([
    ['DELETE', DELETE],
    ['PATCH', bucket({ team: 'a' })],
  ])('while a %s waits', async (method, step) => {
    const { rig, apply, makeAgain } = await open({ isEphemeral: false });
    await apply(bucket());
    rig.disturb({ method, path: BUCKET }, RATE_LIMIT, makeAgain);
    expect(await apply(step)).toEqual(STALE);
    expect(rig.writes).toHaveLength(1);
  });

  test('after a delete whose answer was lost', async () => {
    const { rig, apply, make } = await open({ isEphemeral: false });
    await apply(bucket());
    rig.disturb({ method: 'DELETE', path: BUCKET }, { kind: 'resetAfter' }, make);
    expect(await apply(DELETE)).toEqual({ outcome: 'deleted', codes: [] });
    expect(await rig.stranger('GET', BUCKET)).toMatchObject({ name: 'acme-files' });
  });
});

describe("a preview's new bucket", () => {
  test('is disposable if its create was answered', async () => {
    const { apply, entry } = await open({ isEphemeral: true });
    await apply(bucket());
    expect(await entry()).toMatchObject({ isEphemeral: true, creationMark: expect.stringMatching(/^timeCreated=/) });
  });

  test('has a mark, but is not disposable, if the answer was lost', async () => {
    const { rig, apply, entry } = await open({ isEphemeral: true });
    rig.emulator.addFault({ method: 'POST', nth: 1, action: { kind: 'resetAfter' } });
    await apply(bucket());
    expect(await entry()).toMatchObject({ isEphemeral: undefined, creationMark: expect.any(String) });
  });

  test('is not disposable if the answer is about another one than the read after it', async () => {
    const { rig, apply, makeAgain, entry } = await open({ isEphemeral: true });
    rig.afterNextWrite(makeAgain);
    await apply(bucket());
    expect(await entry()).toMatchObject({ isEphemeral: undefined });
  });
});

test("a preview's log bucket is not disposable if its create has restored an older one", async () => {
  const { rig, apply, entry } = await open({ isEphemeral: true });
  const parent = 'projects/acme-base/locations/global';
  await rig.stranger('POST', `/v2/${parent}/buckets?bucketId=audit`);
  await rig.stranger('DELETE', `/v2/${parent}/buckets/audit`);
  await apply(google('it', 'logging.buckets.ensure', { name: `${parent}/buckets/audit` }, { stack: 'pr-1' }));
  expect(await entry()).toMatchObject({ origin: 'created', isEphemeral: undefined });
});
