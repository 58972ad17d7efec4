import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type CiEvent, FORGES } from '../support/ci/forge.ts';
import { ended, openPull } from '../support/ci/pull.ts';
import { planAndApply } from '../support/ci/repository.ts';

const NIGHT: CiEvent = { name: 'schedule' };

describe.each(FORGES)('%s', (kind) => {
  test('drift keeps one issue, which a failed check does not close', async () => {
    const { forge, pull, ci, change } = await openPull(kind);
    forge.post(forge.issues, '<!-- infra drift: default -->', 'bo');
    await ci('plan');
    await ci('apply', forge.merge(pull));
    change();
    await ci('drift', NIGHT);
    change('second', 'third');
    expect(await ci('drift', NIGHT)).toMatchObject({ code: 0 });
    expect(await ci('drift -- missing.yaml', NIGHT)).toMatchObject({ code: 3 });
    expect(await ci('drift -- p.yaml --emulator --stack typo', NIGHT)).toMatchObject(ended(3, 'no resource'));
    expect(forge.issues).toMatchObject([{ author: 'bo' }, { isOpen: true, body: expect.stringContaining('third') }]);
    change('third', 'first');
    await ci('drift', NIGHT);
    expect(forge.issues).toMatchObject([{ isOpen: true }, { isOpen: false }]);
  });

  test("what nobody owns has an issue beside drift's, which a failed search does not close", async () => {
    const { forge, cwd, pull, ci, change } = await openPull(kind);
    const search = (playbook = 'p.yaml') => ci(`orphans -- ${playbook} --emulator --unmanaged`, NIGHT);
    await ci('plan');
    await ci('apply', forge.merge(pull));
    expect(await search()).toMatchObject(ended(0, 'No orphans issue is open'));
    const topic = 'google:pubsub:topics:projects/acme-shop/topics/second';
    change();
    await ci('drift', NIGHT);
    await planAndApply('p.yaml --emulator --eventlog colleague.jsonl', { cwd });
    change('second', 'first');
    expect(await search()).toMatchObject(ended(0, 'in a new issue'));
    expect(await search('missing.yaml')).toMatchObject({ code: 3 });
    expect(forge.issues).toMatchObject([{ isOpen: true }, { isOpen: true, body: expect.stringContaining('second') }]);
    writeFileSync(join(cwd, 'infra.yaml'), `ignore: [{ urn: "${topic}", reason: a colleague's }]\n`);
    await search();
    expect(forge.issues).toMatchObject([{ isOpen: true }, { isOpen: false }]);
  });
});
