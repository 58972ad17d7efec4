import { describe, expect, test } from 'vitest';
import { unknownOf, type ValueObject } from '../../../src/core/values/value.ts';
import { formatPlaybook } from '../../../src/playbook/syntax/format.ts';
import { type PlaybookText, resultText, writePlaybook } from '../../../src/playbook/syntax/write-playbook.ts';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';
import { inputOf } from '../support.ts';

const action = 'google.cloudresourcemanager.projects.ensure';

function written(input: ValueObject, more: Partial<PlaybookText> = {}): string {
  const steps = [{ comment: ['About the step.'], step: 'one', tool: { action, input } }];
  return writePlaybook({ comment: ['Top.'], name: 'shop', defaults: {}, sections: [{ comment: [], steps }], ...more });
}

const FOR_PEOPLE = { hasShortSteps: true, workload: { team: 'shop' } };

test('a short playbook has its comments, and is as fmt would leave it', () => {
  const text = written({ project_id: 'p', labels: { a: 'b' } }, { ...FOR_PEOPLE, closingComment: ['End.'] });
  expect(text).toBe(`# Top.
apiVersion: infra/v1
metadata: { name: shop }
workload:
  team: shop
defaults: {}
workflow:
  # About the step.
  - step: one
    action: ${action}
    input:
      project_id: p
      labels: { a: b }

# End.
`);
  expect(formatPlaybook(text, 'p.yaml', new Findings())).toBe(text);
});

test("a long playbook is one of NoETL's", () => {
  expect(written({})).toMatch(/^apiVersion: noetl.io\/v2\nkind: Playbook\n.*tool:\n +kind: provider\n/ms);
});

describe.each([{}, FOR_PEOPLE])('with %j', (form) => {
  test.each(['{{ env.HOME }}', '{% if %}', '{# a #}', 'no', '012', 'one\n  two\n', 'one\n  ', 'a\u202eb\u001b'])(
    '%j loads back as it is',
    async (note) => {
      expect(await inputOf(written({ project_id: 'p', note }, form))).toMatchObject({ note });
    },
  );

  test('no value or comment shows a control character or a command of a CI runner', () => {
    const text = 'a\u202e ##[error]\u{e0001}';
    const playbook = written({ note: text, labels: { lines: `${text}\nmore` } }, { ...form, comment: [text] });
    expect(playbook).not.toMatch(/\p{Cf}|##\[/u);
    expect(playbook).toContain('# a\\u202e #\\x23[error]\\U000e0001');
  });
});

test('an unknown value is written as a reference', () => {
  const note = unknownOf(['id-', { address: 'first', path: 'resource.name' }]);
  expect(written({ note })).toContain('id-{{ steps.first.resource.name }}');
  expect(resultText('my-step', 'resource.items.0.id', 'iter.x')).toBe("steps['my-step'][iter.x].resource.items[0].id");
});
