// Presses Tab in the real bash, zsh and fish. zsh's zpty gives each of them a terminal.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { builtCli } from '../../../support/program/built-cli.ts';
import { environment } from '../../../support/program/cli-process.ts';
import { completionFolder, DIGEST } from '../../../support/scenes/completion-folder.ts';

/** What is typed before Tab, and the last argument that the program then gets. */
const CASES = [
  ['dest', 'destroy'],
  ['plan --detai', '--detailed-exitcode'],
  ['plan sho', 'shop.yaml'],
  ['plan shop.yaml --target tw', 'two words'],
  ['plan shop.yaml --target topics\\[p', 'topics[prod]'],
  ['drift --stack=log', '--stack=logged'],
  ['apply --confirm ', DIGEST],
  ['explain google.datapro\tautos', 'google.dataproc.autoscalingPolicies'],
];

const TYPIST = `
zmodload zsh/zpty
zpty shell $1
zpty -w shell "$2; infra ready"
zpty -r shell out '*got<*>*'
for keys in "\${@:3}"; do
  zpty -r shell out '*PROMPT*'
  zpty -w shell "infra $keys"$'\\t'
  zpty -r shell out '*got<*>*'
  print -r -- $out
done
zpty -d shell
`;

it.each([
  ['bash --norc -i', 'PS1=PROMPT; source <(infra completion bash)'],
  ['zsh -f -i', 'PS1=PROMPT; autoload compinit; compinit -uD; source <(infra completion zsh)'],
  ['fish --no-config -i', 'function fish_prompt; echo PROMPT; end; infra completion fish | source'],
])('%s completes verbs, flags, files, steps, stacks, digests and kinds', async (shell, setUp) => {
  const cwd = completionFolder();
  const program = `#!/bin/bash
[ "$1" = completion ] && exec '${process.execPath}' '${await builtCli()}' "$@"
echo "got<\${!#}>"
`;
  writeFileSync(join(cwd, 'infra'), program, { mode: 0o700 });
  const env = environment(cwd, { PATH: `${cwd}:${process.env['PATH']}`, TERM: 'xterm' });
  const typed = CASES.map(([keys = '']) => keys);
  const { stdout } = await execa('zsh', ['-fc', TYPIST, 'typist', shell, setUp, ...typed], {
    cwd,
    env,
    extendEnv: false,
    timeout: 300_000,
  });
  expect(stdout.match(/(?<=got<).*(?=>)/g)).toEqual(CASES.map(([, completed]) => completed));
});
