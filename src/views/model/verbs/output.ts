import type { Diagnostic } from '../../../core/diagnostics.ts';
import { type JsonObject, scalarText } from '../../../core/values/value.ts';
import { escapeText } from '../../text.ts';
import { outputsTable } from '../outputs.ts';
import { type View, view } from '../view.ts';

export interface Outputs {
  readonly outputs: JsonObject;
  readonly diagnostics: readonly Diagnostic[];
}

export function outputView({ outputs, diagnostics }: Outputs): View {
  const summary = Object.keys(outputs).length === 0 ? 'The playbook has no outputs.' : null;
  return view({ sections: [outputsTable(outputs)], diagnostics, summary });
}

/** One output as bare text. Lines and tabs stay, so that a certificate or a script can be piped into a file. */
export function bareOutput({ outputs }: Outputs, name: string): string {
  return `${scalarText(outputs[name] ?? '').replace(/[^\n\t]+/g, escapeText)}\n`;
}
