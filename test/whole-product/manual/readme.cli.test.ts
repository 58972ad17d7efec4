import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { infraInside } from '../../support/program/cli-host.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { expectQuoted } from '../../support/program/quoted-output.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const README = readFileSync(join(ROOT, 'README.md'), 'utf8');
const SERVICE = 'fixtures/playbooks/small-service';

test('the README quotes the plan of its service as the program prints it', async () => {
  const [, command = '', quote = ''] = /<!-- plan:begin -->\n```text\n\$ infra (.*?)\n(.*?)```/s.exec(README) ?? [];
  const cwd = temporaryFolder();
  cpSync(join(ROOT, SERVICE), join(cwd, SERVICE), { recursive: true });
  const { code, stdout } = await infraInside(command.split(' '), { cwd });
  expect(code).toBe(0);
  expectQuoted(stdout, quote);
});
