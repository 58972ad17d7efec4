import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compare } from './measure.mjs';
import { writtenOut } from './playbooks.mjs';

const NOTHING = ['-e', '0'];
const ROUNDS = 101;

export async function startUp({ folder, cli }) {
  writeFileSync(join(folder, 'ten.yaml'), writtenOut(10));
  const version = await compare([cli, '--version'], NOTHING, ROUNDS, { cwd: folder });
  const ten = await compare([cli, 'plan', 'ten.yaml', '--offline', '--no-save'], NOTHING, ROUNDS, { cwd: folder });
  const against = 'node -e 0';
  return [
    { name: 'infra --version', unit: 'ms', against, atMost: { ratio: 1.3 }, ...version },
    { name: 'offline plan of ten steps', unit: 'ms', against, atMost: { ratio: 2.5, ofOther: 1 }, ...ten },
  ];
}
