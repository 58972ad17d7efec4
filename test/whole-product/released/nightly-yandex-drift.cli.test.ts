// Release 0.12.0 wrote the issue and the report of this world and state.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openNightsOf } from '../../support/ci/nights.ts';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';

const WORDS = '--from-terraform tf --credential yc_profile';

test('no finding of 0.12.0 ends, and only a value that is newly shown or newly hidden is news', async () => {
  const { world, state, issue, report } = JSON.parse(
    readFileSync(new URL('yandex-drift-of-0.12.0.json', import.meta.url), 'utf8'),
  );
  const cloud = await openYcCloudInside();
  cloud.fake.change((empty) => Object.assign(empty, world));
  cloud.writeText('tf/a.tfstate', JSON.stringify(state));
  cloud.writeText('old.json', JSON.stringify(report));
  const { forge, night } = await openNightsOf('github', cloud, WORDS);
  forge.post(forge.issues, issue);

  const { told } = await night();
  const { stdout } = await cloud.run(`drift ${WORDS} --grants --known old.json`.split(' '));
  expect(told).toHaveLength(1);
  for (const text of [...told, stdout]) {
    expect(text).toMatch(
      /editor to \S*redacted.*TIMEOUT: \S*30s.*Known since an earlier check: image, environment\.URL/s,
    );
    expect(text).not.toMatch(/\bended|founder|stranger|logging/i);
  }
  expect(await night()).toEqual({ code: 0, told: [] });
});
