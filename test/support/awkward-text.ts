// Strings that YAML or a template could take for something else.
import * as fc from 'fast-check';

export const awkwardText = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc.string(),
  fc
    .array(
      fc.constantFrom('{', '}', '{{', '}}', '{%', '%}', '{#', '#', '\n', ' ', "'", '"', '\\', '- ', ': ', '-', '##[a]'),
      { maxLength: 12 },
    )
    .map((parts) => parts.join('')),
  fc.constantFrom(
    'no',
    'NO',
    'y',
    'null',
    '~',
    '1e3',
    '0123',
    '0o7',
    '0x1',
    '1_000',
    '12:30:45',
    '.inf',
    '.NaN',
    '<<',
    '=',
    '2026-01-01',
    '---',
    '...',
    '%YAML 1.1',
    '!tag',
    '&a',
    '*a',
    '? x',
    '| ',
    '> ',
    '@',
    '`',
    '\ud800',
    '\ufeff',
    'x'.repeat(5000),
  ),
);
