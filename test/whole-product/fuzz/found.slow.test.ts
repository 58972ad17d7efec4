import { expect, test } from 'vitest';
import { formatPlaybook } from '../../../src/playbook/syntax/format.ts';
import { Findings } from '../../../src/playbook/yaml/diagnostic-collector.ts';
import { compareReaders } from './yaml.ts';

test.each(['{ a,\n  b: 1 }\n', 'a:\n b: "\\0\\\\\\\n  \\n1"\n', '  \ufeff\n- true\n'])(
  'fmt refuses %j, which the library fails to write',
  (text) => {
    const findings = new Findings();
    expect(formatPlaybook(text, 'f', findings)).toBeNull();
    expect(findings.list().at(-1)).toMatchObject({
      code: 'YAML_INVALID',
      detail: expect.stringContaining("can't write"),
    });
  },
);

test.each(['\u00a0', '\u2028', '\ufeff', '\t'])(
  '%j after a long workflow is read alike in slices and whole',
  (ending) => {
    expect(() => compareReaders(`workflow:\n${'- a\n'.repeat(55)}${ending}`)).not.toThrow();
  },
);
