import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { ROOT } from '../../support/program/cli-process.ts';

const REFUSAL = 'infra needs Node 26 or later; this is Node 24.13.0.\n';

function onNode24(env: NodeJS.ProcessEnv) {
  const script = "Object.defineProperty(process.versions, 'node', { value: '24.13.0' }); require('./bin/infra.js')";
  const { status, stderr } = spawnSync(process.execPath, ['-e', script], { cwd: ROOT, env, encoding: 'utf8' });
  expect(status).toBe(3);
  return stderr;
}

test('Node 24 is told which version infra needs', () => {
  expect(onNode24({})).toBe(REFUSAL);
});

test("a job on GitLab is told the image of init's pipeline", () => {
  expect(onNode24({ GITLAB_CI: 'true' })).toBe(`${REFUSAL}Give this job the line: image: node:26\n`);
});

test("a job on GitHub is told the Action's own step, indented as in that file", () => {
  const [, , ...step] = onNode24({ GITHUB_ACTIONS: 'true' }).split('\n');
  const action = readFileSync(join(ROOT, 'action.yml'), 'utf8');
  const { if: _condition, ...own } = parse(action).runs.steps[1];
  expect(parse(action.replace('  steps:\n', `$&${step.join('\n')}`)).runs.steps[0]).toEqual(own);
});
