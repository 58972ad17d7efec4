import { expect, test } from 'vitest';
import {
  display,
  displayObject,
  type JsonObject,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../../../src/core/values/value.ts';
import { booleanField, textField } from '../../../../src/providers/kit/inputs.ts';
import { withoutGuessedFlags, withPlainPlaceholders } from '../../../../src/providers/yandex/yc/flags-with-unknowns.ts';

const LATE = unknownOf([{ address: 'each[a]', path: 'resource.on' }]);
const INPUTS = [textField('name'), booleanField('nat')];

/** Plans a step as the command that `lineOf` writes. */
const planner = (lineOf: (values: JsonObject) => readonly string[]) => (desired: ValueObject) => {
  const argv = ['yc', ...lineOf(displayObject(desired)), '--profile', 'p'];
  return [{ logical: argv, call: { argv } }];
};
const create = planner(({ nat }) => ['create', '--name', 'web', ...(nat ? ['--nat'] : [])]);

test('a flag that an unknown boolean decides is not shown, and the form in the digest stays', () => {
  expect(withoutGuessedFlags(INPUTS, { nat: LATE }, create)).toEqual([
    {
      logical: ['yc', 'create', '--name', 'web', '--nat', '--profile', 'p'],
      call: { argv: ['yc', 'create', '--name', 'web', '<flags of nat>', '--profile', 'p'] },
    },
  ]);
});

test('a command is shown whole if only a string is unknown, or if the boolean does not change it', () => {
  const desired = { name: LATE, nat: true };
  expect(withoutGuessedFlags(INPUTS, desired, create)).toEqual(create(desired));
  const rename = planner(() => ['update', '--name', 'web']);
  expect(withoutGuessedFlags(INPUTS, { nat: LATE }, rename)).toEqual(rename({}));
});

test('a command that an unknown boolean chooses is not named', () => {
  const [request] = withoutGuessedFlags(
    INPUTS,
    { nat: LATE },
    planner(({ nat }) => [nat ? 'add-nat' : 'remove-nat']),
  );
  expect(request?.call).toEqual({ argv: ['yc', '<the command that nat will need, if any>'] });
});

test("a placeholder's own brackets cause no quotes, and a user's comma does", () => {
  const fields = [{ input: textField('note'), change: 'in place', takesAnyText: true }] as const;
  const quoting = planner(({ note }) => [/[,[]/.test(String(note)) ? `"${note}"` : String(note)]);
  const callOf = (note: Value) => withPlainPlaceholders(fields, { note }, quoting)[0]?.call;
  expect(callOf(LATE)).toEqual({ argv: ['yc', display(LATE), '--profile', 'p'] });
  expect(callOf(unknownOf(['a,', ...LATE.refs]))).toEqual({ argv: ['yc', `"a,${display(LATE)}"`, '--profile', 'p'] });
});
