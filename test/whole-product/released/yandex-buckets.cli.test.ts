// Release 0.14.0 had no input `grants`. Somebody has given the bucket `shared` grants by hand, and adopted them.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openYcCloudInside } from '../../support/cloud/yandex.ts';
import { commandsOf, RELEASED, released } from './left-folder.ts';

const FIXTURE = '0.14.0/buckets';
const textOf = (file: string) => readFileSync(join(RELEASED, FIXTURE, file), 'utf8');

test.each(commandsOf(FIXTURE))(
  '$name has the result of 0.14.0, with no more commands',
  async ({ name, code, argv }) => {
    const cloud = await openYcCloudInside();
    for (const file of ['infra.yaml', 'yc.yaml']) cloud.writeText(file, textOf(file));
    cloud.writeText('.infra/eventlog.jsonl', textOf('stored/eventlog.jsonl'));
    writeFileSync(cloud.fake.stateFile, textOf('stored/yc.json'));
    const [now, then] = [await cloud.report(argv.join(' ')), released(FIXTURE, name)];
    expect([now.code, now.digest, now.diagnostics]).toEqual([code, then.digest, then.diagnostics]);
    expect(now.summary).toMatchObject(then.summary);
    expect(cloud.commands.length).toBeLessThanOrEqual(Number(textOf(`json/${name}.count`)));
  },
);
