import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeYc } from '../support.ts';

test.each(['{"format":1,"fol', '{"format":1,"faults":{}}', '{"format":1,"knobs":null}', '{"format":1,"resources":{}}'])(
  'The state %s is reported as damaged',
  async (text) => {
    const fake = await fakeYc();
    const stateFile = join(fake.folder, 'state.json');
    await writeFile(stateFile, text);
    const { exitCode, stderr } = await fake.quick('vpc network list');
    expect(stderr).toContain(`${stateFile} is not a state file of the fake yc`);
    expect(exitCode).toBe(70);
  },
);
