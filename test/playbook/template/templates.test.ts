import { describe, expect, it } from 'vitest';
import { error, inputOf, playbook, projectStep } from '../support.ts';
import { REFUSALS, VALUES, WORKLOAD } from './support/templates.ts';

function value(expression: string): Promise<unknown> {
  const yaml = JSON.stringify(expression);
  return inputOf(playbook(projectStep(`{ note: ${yaml} }`), WORKLOAD), {
    env: { CI: 'yes' },
    envListing: { file: 'config.yaml', names: ['CI'], publicNames: ['CI'] },
  }).then((input) => input['note']);
}

function failure(expression: string): Promise<string> {
  return error(playbook(projectStep(`{ note: ${JSON.stringify(expression)} }`), WORKLOAD));
}

describe('a template gives', () => {
  it.each(VALUES)('%s', async (expression, expected) => {
    expect(await value(expression)).toEqual(expected);
  });
});

describe('a template is refused:', () => {
  it.each(REFUSALS)('%s', async (expression, expected) => {
    const found = await failure(expression);
    expect(found).toContain(expected);
    expect(found).toMatch(/^6:\d+ /);
  });
});
