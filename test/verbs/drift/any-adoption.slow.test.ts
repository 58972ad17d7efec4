import { describe, test } from 'vitest';
import { selectionOf } from '../../support/cloud/fixtures.ts';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { everyField, expectEachAdoption } from './support/any-adoption.ts';
import { ALL_FIXTURES } from './support/any-undo.ts';
import { openGoogleFixture } from './support/google.ts';
import { compose, GOOGLE_STEPS, hiddenValues, YANDEX_STEPS } from './support/hidden-values.ts';
import { openYandexFixture } from './support/yandex.ts';

const open = (name: string) => (name.startsWith('yandex-') ? openYandexFixture : openGoogleFixture)(name);

/** A kind of change is tried in the first fixture that has it, and a command costs most in these. */
const LARGE = ['web-service', 'landing-zone', 'two-stages'];
const IN_ORDER = ALL_FIXTURES.toSorted((one, other) => LARGE.indexOf(one) - LARGE.indexOf(other));

describe('an adoption hides no later change, and alters no plan', { timeout: 900_000, shuffle: false }, () => {
  const tried = new Set<string>();

  test.each(IN_ORDER)('for each field in %s', async (name) => {
    const fixture = await open(name);
    await expectEachAdoption(fixture, selectionOf(name), (owned) => everyField(fixture, owned, tried));
  });

  test.each([
    { cloud: 'Google', withDefaultsOf: 'small-service', steps: GOOGLE_STEPS },
    { cloud: 'Yandex', withDefaultsOf: 'yandex-service', steps: YANDEX_STEPS },
  ])('for hidden values on $cloud', async ({ withDefaultsOf, steps }) => {
    const fixture = await open(withDefaultsOf);
    fixture.cloud.writeText('compose.yml', compose('main'), 0o600);
    const [head] = fixture.cloud.readText('playbook.yaml').split('\nworkflow:');
    fixture.cloud.writeText('playbook.yaml', `${head}\n${yamlText({ workflow: steps })}`);
    await expectEachAdoption(fixture, 'playbook.yaml', (owned) => hiddenValues(fixture, owned));
  });
});
