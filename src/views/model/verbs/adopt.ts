import type { SourcePosition } from '../../../core/diagnostics.ts';
import type { Json } from '../../../core/values/value.ts';
import { escapeText, position } from '../../text.ts';
import { valueText } from '../values.ts';

interface Line {
  readonly address: string;
  readonly field: string;
  readonly source: SourcePosition;
  readonly declared: Json;
  readonly accepted: Json;
}

/** Lists the playbook lines that differ from the adopted values. Empty if none does. */
export function acceptedTexts(lines: readonly Line[]): readonly string[] {
  if (lines.length === 0) return [];
  const rows = lines.flatMap(({ address, field, source, declared, accepted }) => [
    `  ${position(source)}  ${escapeText(address)}: ${escapeText(field)} is ${valueText(accepted)} live, and ${valueText(declared)} here`,
  ]);
  return ['These lines of the playbook differ from the live values; an apply would change them back:', ...rows];
}
