// No release up to 0.18.0 has recorded its leftovers, so all that its playbooks no longer declare is one.
import { describe, expect, test } from 'vitest';
import { changesOf, openLeft } from './left-folder.ts';

const ACCOUNT = 'yandex:iam:service_account:b1gexamplefolder0001/acme/yc/retired-account';
const DISK = 'yandex:compute:disk:b1gexamplefolder0001/acme/yc/retired-disk';
const listing = (...urns: readonly string[]) => `unprotect: ${JSON.stringify(urns)}\n`;

describe('the leftovers of 0.18.0', () => {
  async function held() {
    const left = await openLeft('0.18.0/kept');
    const { code, document, writes } = await left.carryOut('plan --stack yc');
    expect([code, changesOf(document), writes]).toEqual([2, [`${DISK}: held`, `${ACCOUNT}: held`], []]);
    return left;
  }
  const deleting = (...kinds: readonly string[]) => kinds.map((kind) => expect.stringContaining(`${kind} delete`));

  test('go with --prune, but for their data', async () => {
    const { carryOut } = await held();
    expect(await carryOut('plan --stack yc --prune')).toMatchObject({ code: 2, writes: deleting('service-account') });
  });

  test('go with their entries of unprotect', async () => {
    const { carryOut, edit } = await held();
    edit('yc.yaml', (text) => text + listing(ACCOUNT, DISK));
    expect(await carryOut('plan --stack yc')).toMatchObject({ code: 0, writes: deleting('disk', 'service-account') });
  });

  test('are offered the entry that their data needs', async () => {
    const { run } = await held();
    const { steps } = (await run('plan --stack yc')).document;
    const hint = expect.stringContaining('as the end of this plan shows');
    expect(steps.find(({ urn }: { urn: string }) => urn === DISK).diagnostics).toMatchObject([{ hint }]);
  });

  test('stay after forget', async () => {
    const { carryOut } = await held();
    await carryOut(`forget ${ACCOUNT} ${DISK} --stack yc`);
    expect(await carryOut('plan --stack yc')).toMatchObject({ code: 0, writes: [] });
  });
});

test.each(['listed', 'yc'])(
  'an entry of unprotect from 0.13.0 deletes nothing in the first apply of %s',
  async (stack) => {
    const { carryOut, run } = await openLeft('0.13.0/freed');
    expect((await run(`drift --stack ${stack}`)).code).toBe(0);
    const first = await carryOut(`plan --stack ${stack}`);
    expect(first).toMatchObject({ code: 2, writes: [] });
    expect(JSON.stringify(first.document)).toContain('The next one deletes it');
    expect(await carryOut(`plan --stack ${stack}`)).toMatchObject({
      code: 0,
      writes: [expect.stringMatching(/delete/i)],
    });
  },
);
