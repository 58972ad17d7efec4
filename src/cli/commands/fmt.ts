import { reworded } from '../../library/flags.ts';
import { escapeText } from '../../views/text.ts';
import type { CommandSpec } from '../command.ts';
import { formatFiles } from './fmt/files.ts';

export const command: CommandSpec = {
  operands: [['<file...>', 'playbooks, or YAML files of their data']],
  flags: ['check', reworded('color', 'no colour')],
  examples: ['infra fmt org.yaml', 'infra fmt --check org/*.yaml'],
  run: (invocation) => formatFiles(invocation, (path) => invocation.host.stdout.write(`${escapeText(path)}\n`)),
};
