import { compare } from './measure.mjs';

const ROUNDS = 101;

export async function startUp({ folder, cli }) {
  const version = await compare([cli, '--version'], ['-e', '0'], ROUNDS, { cwd: folder });
  return [{ name: 'infra --version', unit: 'ms', against: 'node -e 0', atMost: { ratio: 1.3 }, ...version }];
}
