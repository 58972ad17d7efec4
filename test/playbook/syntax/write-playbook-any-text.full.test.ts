import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { unknownOf } from '../../../src/core/values/value.ts';
import { writePlaybook } from '../../../src/playbook/syntax/write-playbook.ts';
import { awkwardText } from '../../support/awkward-text.ts';
import { load } from '../../verbs/import/support.ts';

const ACTION = 'google.cloudresourcemanager.projects.ensure';

it('any text round-trips through the written playbook', async () => {
  await fc.assert(
    fc.property(
      fc.array(awkwardText, { minLength: 1, maxLength: 8 }),
      fc.array(awkwardText, { maxLength: 4 }),
      async (texts, comment) => {
        const labels = Object.fromEntries(texts.map((value, index) => [`k${index}`, value]));
        const tool = {
          provider: 'google',
          action: ACTION,
          input: { project_id: 'acme-dns-prod', labels, parent: texts[0] ?? '' },
        };
        const sections = [{ comment, steps: [{ comment, step: 'a', tool }] }];
        const yaml = writePlaybook({ comment, name: texts[0] || 'x', defaults: {}, sections });
        const { steps } = await load(yaml);
        expect(steps.map(({ input }) => input)).toEqual([tool.input]);
      },
    ),
    { numRuns: 400 },
  );
});

it('any text round-trips through the short form, wherever it stands', async () => {
  const lines = fc
    .array(
      fc.constantFrom('\n', '\n', ' ', '  ', '\t', '\r', 'a', '# b', '- c', '{{', '##[d]', '---', 'word '.repeat(30)),
      { maxLength: 8 },
    )
    .map((parts) => parts.join(''));
  const prose = fc.array(fc.constantFrom('a', '#', '-', 'b:', '{{', '>', 'x'.repeat(70)), { minLength: 4 });
  const any = fc.oneof(
    awkwardText,
    lines,
    lines,
    prose.map((words) => words.join(' ')),
  );
  await fc.assert(
    fc.property(any, any, any, async (a, b, c) => {
      const input = { list: [a, b], nested: [{ a, b: { c } }], map: { [`k${c.slice(0, 20)}`]: b }, last: c };
      const step = (name: string) => ({ comment: [], step: name, tool: { action: 'google.run.jobs.ensure', input } });
      const sections = ['a', 'b'].map((name) => ({ comment: [], steps: [step(name)] }));
      const playbook = { comment: [], name: 'x', defaults: {}, sections, closingComment: ['end'] };
      const yaml = writePlaybook({ ...playbook, workload: {}, hasShortSteps: true });
      expect((await load(yaml)).steps.map((one) => one.input)).toEqual([input, input]);
      expect(yaml).not.toMatch(/##\w*\[|[^\P{Cc}\n\t]/u);
    }),
    { numRuns: 400 },
  );
});

it.each(['{{{{\n \n{{', `${'x'.repeat(60)}\n  two\n\n \n\tthree `])(
  'a long multi-line text is written on one line: %j',
  async (value) => {
    const tool = { provider: 'google', action: ACTION, input: { project_id: 'acme-dns-prod', parent: value } };
    const sections = [{ comment: [], steps: [{ comment: [], step: 'a', tool }] }];
    const yaml = writePlaybook({ comment: [], name: 'x', defaults: {}, sections });
    expect((await load(yaml)).steps.map(({ input }) => input)).toEqual([tool.input]);
  },
);

it('a reference stays a reference inside literal text', async () => {
  const step = (name: string, input: object) => ({
    comment: [],
    step: name,
    tool: { provider: 'google', action: ACTION, input: { project_id: `acme-${name.length}-dns`, ...input } },
  });
  const reference = (address: string) => unknownOf(['{{ a }} ', { address, path: 'resource.name' }]);
  const steps = [
    step('plain', {}),
    step("it's", { parent: reference('plain') }),
    step('last one', { parent: reference("it's") }),
  ];
  const yaml = writePlaybook({ comment: [], name: 'x', defaults: {}, sections: [{ comment: [], steps }] });
  const loaded = await load(yaml);
  expect(loaded.steps.map(({ input }) => input['parent'])).toEqual([undefined, reference('plain'), reference("it's")]);
});
