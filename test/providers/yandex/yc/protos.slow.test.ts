// The fake and the provider could share a wrong belief about an answer. Yandex's own SDK is the judge of both.
import { expect, test } from 'vitest';
import { findCommand } from '../../../../src/emulator/yc/commands.ts';
import { CHILD_KINDS, LISTED_KINDS } from '../../../../src/providers/yandex/actions.ts';
import { parentsOf } from '../../../../src/providers/yandex/children/identity.ts';
import { operationRows } from '../../../../src/providers/yandex/children/lost-operation.ts';
import { fullView } from '../../../../src/providers/yandex/machine/metadata.ts';
import { account, operations } from '../../../../src/providers/yandex/watching/watcher.ts';
import { payloadRow } from '../../../../src/providers/yandex/writes/secrets.ts';
import { beforeFlags } from '../../../../src/providers/yandex/yc/errors.ts';
import { operationOf } from '../../../../src/providers/yandex/yc/operations.ts';
import { folderRow } from '../../../../src/providers/yandex/yc/reads.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { EVENTS, EVENTS_EDITS, POLICIES, POLICIES_EDITS } from '../../../support/yandex-services/events.ts';
import { COMMON, COMMON_EDITS, SETTINGS, SETTINGS_EDITS } from '../../../support/yandex-services/settings.ts';
import {
  EDITS,
  EVERYTHING,
  intercepted,
  MACHINE,
  MACHINE_EDITS,
  openYcWithKnobs,
} from '../../../support/yandex-services/steps.ts';
import { playLife } from '../../../support/yandex-services/whole-life.ts';
import { messageOf } from './support/commands.ts';
import { misfits, watchedSample } from './support/json.ts';
import { messageNamed } from './support/messages.ts';

const OPERATION = messageNamed(messageOf('operation get'));

/** The API's protos have these since this release of the SDK was made. */
const NEWER_THAN_SDK = ['User.user_connection_manager', 'ServiceAccount.expires_at', 'ServiceAccount.status'];
/** The type of the operations whose metadata the fake does not emulate. */
const UNTYPED = 'type.googleapis.com/yandex.cloud.operation.Metadata';

test('a field that a message lacks, or has with another type, is found', () => {
  const disk = { id: 1, size: 10, status: 'FINE', labels: { a: true }, instance_ids: 'a', zoneId: 'a', colour: 'red' };
  expect(misfits(disk, messageNamed(messageOf('compute disk get')), '')).toEqual([
    'Disk.id is no string: 1',
    'Disk.size is no int64: 10',
    'Disk.status is no enum: "FINE"',
    'Disk.labels is no string: true',
    'Disk.instance_ids is no list: "a"',
    'Disk.zoneId does not exist',
    'Disk.colour does not exist',
  ]);
});

function misfitsOfAnswer(argv: readonly string[], answer: unknown, seen: Set<string>): readonly string[] {
  const { words } = findCommand(argv);
  const type = argv.includes('--async') ? OPERATION : messageNamed(messageOf(words));
  return [answer].flat().flatMap((row) => misfits(row, type, words, seen));
}

test.each([
  ['every kind', EVERYTHING, EDITS],
  // `yc` can't unset a setting of PostgreSQL, so that edit stays open.
  ['nested settings', SETTINGS, SETTINGS_EDITS, 2],
  ['triggers and log options', EVENTS, EVENTS_EDITS],
  ['the policies of Kubernetes', POLICIES, POLICIES_EDITS],
  ['common settings', COMMON, COMMON_EDITS],
  ['a machine', MACHINE, MACHINE_EDITS],
  ['a public address', MACHINE, { machine: { address_dependency: 'address' } }],
])(
  'the fake answers the life of %s with fields of the protos',
  { timeout: 120_000 },
  async (_, steps, edits, exitOfEdit = 0) => {
    const [found, seen] = [new Set<string>(), new Set<string>()];
    const cloud = intercepted(await openYcWithKnobs({ operationPolls: 0 }), (run) => async (argv, ...rest) => {
      const result = await run(argv, ...rest);
      const answer: unknown = /^[[{]\s*["{]/.test(result.stdout) ? JSON.parse(result.stdout) : [];
      if (JSON.stringify(answer) !== '[]') for (const misfit of misfitsOfAnswer(argv, answer, seen)) found.add(misfit);
      return result;
    });
    await playLife(cloud, steps, edits, exitOfEdit);
    const excused = [...NEWER_THAN_SDK, UNTYPED].map((name) => `${name} does not exist`);
    expect([...found].filter((misfit) => !excused.includes(misfit))).toEqual([]);
    expect(seen.size).toBeGreaterThan(50);
  },
);

/** The name of a message, and a function that gives null or undefined if it refuses the message. */
type Reader = readonly [message: string, read: (row: unknown) => unknown];

const commandOf = (words: readonly string[]) => beforeFlags(words).join(' ');

const READERS: readonly Reader[] = [
  ...LISTED_KINDS.flatMap(({ command, parse, details }): Reader[] => [
    [messageOf(`${command.join(' ')} get`), parse],
    // A gateway's specification is the user's own document.
    ...(details === undefined || details.isSingle
      ? []
      : [[messageOf(commandOf(details.words(''))), (row: unknown) => details.read([row], FOLDER)] as const]),
  ]),
  ...CHILD_KINDS.flatMap((kind) =>
    parentsOf(kind)
      .slice(0, 1)
      .map((place): Reader => {
        const parent = { ...place, id: 'abc' };
        const message = messageOf(commandOf(kind.child.list(parent)));
        // The fake wraps this list in its response, as `yc` is seen to do.
        const isWrapped = message.endsWith('Response');
        return [message, (row) => kind.child.items(isWrapped ? Object(row)[kind.child.listKey][0] : row, parent)];
      }),
  ),
  [messageOf('operation get'), operationOf],
  [messageOf('operation get'), (row) => operations.safeParse([row]).data && operationRows.safeParse([row]).data],
  [messageOf('compute instance get'), (row) => fullView.safeParse(row).data],
  [messageOf('iam user-account get'), (row) => account.safeParse(row).data],
  [messageOf('lockbox payload get'), (row) => payloadRow.safeParse(row).data],
  [messageOf('resource-manager folder get'), (row) => folderRow.safeParse(row).data],
];

/** These reads share their schema with other messages, and do without the field. */
const SHARED_READS = ['Folder.folder_id', 'NodeGroup.folder_id', 'UserAccount.name'];
/** Every row is asked for its last use, which only accounts and keys have. */
const LAST_USE = /(?<!^ServiceAccount)\.last_authenticated_at$|(?<!^(Access)?Key)\.last_used_at$/;

test('the provider reads only fields of the protos, and accepts their types', () => {
  const [existing, lacking] = [new Set<string>(), new Set<string>()];
  const refused = READERS.filter(([message, read]) => {
    const sample = watchedSample(messageNamed(message), (field, exists) => (exists ? existing : lacking).add(field));
    return read(sample) == null;
  });
  const unexpected = [...lacking].filter((field) => !LAST_USE.test(field));
  expect({ refused: refused.map(([message]) => message), lacking: unexpected.sort() }).toEqual({
    refused: [],
    lacking: [...SHARED_READS, ...NEWER_THAN_SDK].sort(),
  });
  expect(existing.size).toBeGreaterThan(300);
});
