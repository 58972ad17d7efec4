// The types of the values in `keys.ts`, after their templates are rendered.

import * as z from 'zod/mini';
import { CLOUD_NAMES } from '../../core/cloud-names.ts';
import { inAnyCase } from '../../core/text/characters.ts';
import { millisecondsIn } from '../../core/text/durations.ts';
import { isJsonObject, type JsonObject } from '../../core/values/value.ts';
import { valueType } from '../yaml/key-table.ts';
import { isOneLine } from './scalars.ts';

/** A string that may be written as a number or boolean. */
export function scalar(...checks: z.core.$ZodCheck<string>[]) {
  return z.string().check(...checks, z.meta({ type: ['string', 'number', 'boolean'] }));
}

export function oneOrMany<Schema extends z.ZodMiniType>(schema: Schema) {
  return z.union([schema, z.array(schema)]);
}

export function choice<const Values extends readonly string[]>(...values: Values) {
  return valueType(values.join(', ').replace(/, (?!.*, )/, ' or '), () => z.enum(values));
}

export const ANYTHING = valueType('a value', () => z.unknown());
export const BOOLEAN = valueType('true or false', () => z.boolean());
export const TEXT = valueType('a string', () => scalar(z.minLength(1)));
export const TEXTS = valueType('a list of strings', () => z.array(TEXT.schema()));
export const URNS = valueType('a list of URNs', () =>
  z.array(z.string().check(z.regex(new RegExp(`^(${CLOUD_NAMES.join('|')}):[\\w.-]+:[\\w.-]+:[^*]+$`)))),
);
export const MAPPING = valueType('a mapping', () =>
  z.custom<JsonObject>(isJsonObject).check(z.meta({ type: 'object' })),
);
export const COLLECTION = valueType('a list or a map', () => z.union([z.array(z.unknown()), MAPPING.schema()]));
export const METADATA = valueType('a mapping', () => z.looseObject({ name: TEXT.schema() }));
export const PATHS_BY_NAME = valueType('a mapping', () => z.record(z.string(), oneOrMany(z.string())));

export interface FilesetSpec {
  readonly folder: string;
  readonly include?: readonly string[] | undefined;
  readonly exclude?: readonly string[] | undefined;
  readonly ignore_file?: string | undefined;
  readonly missing_ignore_file?: 'fail' | 'warn' | undefined;
}

export const FILESET = valueType<FilesetSpec>('a mapping', () => {
  const path = z.string().check(
    z.minLength(1),
    z.refine(
      (text) => !text.includes('{{'),
      "a path can't be a template: list each folder, and choose one by its name",
    ),
  );
  const isInside = (text: string) => !/^\/|(^|\/)\.\.(\/|$)/.test(text);
  const patterns = z.array(
    path.check(
      z.refine(isInside, 'a pattern names files inside the folder: no leading "/" and no ".."'),
      // Other tools read these as syntax. An exclude that matched nothing would upload what it was meant to keep.
      z.refine((text) => !/^!|\{.*,.*\}|\\/.test(text), 'a pattern has only *, ? and **: no !, {a,b} or \\'),
    ),
  );
  return z.strictObject({
    folder: path.check(z.describe("A folder, from the playbook's.")),
    include: z.optional(patterns).check(z.describe('Patterns of the files to take. By default all.')),
    exclude: z.optional(patterns).check(z.describe('Patterns of the files to leave out.')),
    ignore_file: z
      .optional(path)
      .check(
        z.describe(
          'A file such as .gitignore, from `folder`. The files that it names are left out. Only this file then counts: infra uploads a file that only another .gitignore names.',
        ),
      ),
    missing_ignore_file: z
      .optional(z.enum(['fail', 'warn']))
      .check(z.describe('Whether a plan fails or only warns if `ignore_file` does not exist. By default it fails.')),
  });
});
export const FILESETS = valueType('a mapping', () => z.record(z.string(), FILESET.schema()));

const MAX_NAME = 300;
export const NAME = valueType('a string of one line', () => scalar(z.refine((text) => isOneLine(text, MAX_NAME))));

/** Names appear in addresses and plans, so they have no brackets and no invisible characters. */
export const STEP_NAME = valueType('1 to 200 characters, no brackets and no control characters', () =>
  scalar(
    z.regex(/^[^[\]]+$/),
    z.refine((name) => isOneLine(name, 200) && name.trim() === name),
  ),
);
export const STEP_NAMES = valueType("a step's name or a list of them", () => oneOrMany(TEXT.schema()));
export const ITERATOR = valueType('a name of letters, digits and _ (and not "index")', () =>
  z.string().check(z.regex(/^(?!index$)[A-Za-z_]\w{0,63}$/)),
);

const FLAG_WORD = inAnyCase(['true', 'false', '1', '0', 'yes', 'no']);

function flag(pattern: string) {
  const isSet = (text: string) => !/false|0|no/i.test(text);
  return z.pipe(scalar(z.regex(new RegExp(pattern))), z.transform(isSet));
}

export const FLAG = valueType('true or false', () => flag(`^\\s*${FLAG_WORD}\\s*$`));
/** An empty `dry_run` is true, so that a slip never causes a write. */
export const DRY_RUN = valueType('a boolean or one of true, false, 1, 0, yes, no', () =>
  flag(`^\\s*(?:${FLAG_WORD}\\s*)?$`),
);

const DURATION_FORM = /^\s*(\d{1,9}(?:\.\d{1,3})?)\s*(?:(ms|s|m|h)\s*)?$/;
const DAY_MS = 24 * 3_600_000;

export const DURATION = valueType('a duration up to a day: seconds, or 500ms, 30s, 5m, 1h', () =>
  z.pipe(scalar(z.regex(DURATION_FORM)), z.transform(millisecondsIn).check(z.gt(0), z.lte(DAY_MS))),
);

export const POLL = valueType('a mapping', () =>
  z.strictObject({
    max_attempts: z.optional(z.int().check(z.gte(1), z.lte(1_000_000))),
    interval_ms: z.optional(z.int().check(z.gte(0), z.lte(3_600_000))),
    max_wait_secs: z.optional(z.number().check(z.gt(0), z.lte(86_400))),
  }),
);
