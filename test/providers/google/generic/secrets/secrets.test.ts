import { expect, it } from 'vitest';
import { Secret } from '../../../../../src/core/secrets/secret.ts';
import { REDACTED } from '../../../../../src/core/values/redaction-marks.ts';
import { apply, assessCreate, changeFor, make, see, sent } from '../../support/cloud.ts';
import { stepOf } from '../../support/steps.ts';
import { answerOnce, open, P } from '../support/writing.ts';

it('keeps a secret out of a refusal that quotes it', async () => {
  const cloud = await open();
  const step = stepOf(
    'db',
    'sqladmin.instances.ensure',
    { name: `${P}/instances/db`, rootPassword: REDACTED },
    { secrets: new Map([['rootPassword', Secret.of('too-weak-1', 'env.DB')]]) },
  );
  expect(await assessCreate(cloud, step)).toMatchObject({ warnings: [{ code: 'WRITE_ONLY' }] });
  answerOnce(cloud, 'POST', 400, { message: 'Bad password too-weak-1' });
  expect(await apply(cloud, step)).toMatchObject({
    why: { detail: expect.stringContaining(`Bad password ${REDACTED}`) },
  });
  expect(sent(cloud, 'POST', /./)[0]?.body).toEqual({ name: 'db', rootPassword: 'too-weak-1' });
});

const functionWith = (step: string, environmentVariables: Record<string, string>, more = {}) =>
  stepOf(
    step,
    'cloudfunctions.functions.ensure',
    { name: `${P}/locations/europe-west1/functions/hook`, serviceConfig: { environmentVariables } },
    more,
  );

it("keeps somebody else's variable out of a refusal that quotes it", async () => {
  const cloud = await open();
  await make(cloud, functionWith('theirs', { DSN: 'their-own-value', MODE: 'our-old-value' }));
  answerOnce(cloud, 'PATCH', 400, { message: 'Bad values: their-own-value, our-old-value' });
  expect(await apply(cloud, functionWith('ours', { MODE: 'new' }))).toMatchObject({
    why: { detail: expect.stringContaining(`Bad values: ${REDACTED}, our-old-value`) },
  });
});

it('does not call a new secret variable write-only, because Google answers it', async () => {
  const secrets = new Map([['serviceConfig.environmentVariables.DSN', Secret.of('made-up-value', 'env.DSN')]]);
  const step = functionWith('hook', { DSN: REDACTED }, { secrets });
  expect(await assessCreate(await open(), step)).toMatchObject({ warnings: [] });
});

it.each([
  ['first-value', 'none'],
  ['other-value', 'update'],
])('compares a secret map by its members: %s is %s', async (DSN, change) => {
  const cloud = await open();
  await make(cloud, functionWith('hook', { DSN: 'first-value' }));
  const input = {
    name: `${P}/locations/europe-west1/functions/hook`,
    serviceConfig: { environmentVariables: REDACTED },
  };
  const secrets = new Map([['serviceConfig.environmentVariables', Secret.of({ DSN }, 'env.VARIABLES')]]);
  const { declaration, observation } = await see(
    cloud,
    stepOf('hook', 'cloudfunctions.functions.ensure', input, { secrets }),
  );
  expect(changeFor(declaration, observation) ?? 'none').toBe(change);
});
