import { describe, expect, test } from 'vitest';
import { FORGES } from '../support/ci/forge.ts';
import { ended, openPull } from '../support/ci/pull.ts';

describe.each(FORGES)('%s', (kind) => {
  test('a failed read is repeated, and a failed create is not', async () => {
    const { forge, ci } = await openPull(kind);
    forge.faults.push({ method: 'GET', status: 502 }, { method: 'POST', status: 502 });
    expect(await ci('plan')).toMatchObject(ended(6, 'FORGE_FAILED'));
    expect(forge.requests.filter((line) => line.startsWith('POST'))).toHaveLength(1);
  });

  test('a missing or refused token is named and not shown', async () => {
    const { ci } = await openPull(kind);
    const name = `${kind.toUpperCase()}_TOKEN`;
    expect(await ci('plan', undefined, { [name]: '' })).toMatchObject(ended(3, name));
    const refused = await ci('plan', undefined, { [name]: 'an-expired-token' });
    expect(refused).toMatchObject(ended(4, 'FORGE_REFUSED'));
    expect(refused.output).not.toContain('an-expired-token');
  });
});
