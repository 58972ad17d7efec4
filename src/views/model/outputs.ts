import { type JsonObject, scalarText } from '../../core/values/value.ts';
import { escapeText } from '../text.ts';
import { type EntrySection, entry, list } from './view.ts';

function rowsOf(outputs: JsonObject) {
  return Object.entries(outputs).map(([name, value]) => [escapeText(name), escapeText(scalarText(value))] as const);
}

/** Below the steps of a plan or an apply. */
export function outputsSection(outputs: JsonObject = {}): EntrySection {
  const entries = rowsOf(outputs).map(([name, text]) => entry(name, { text }));
  return list('Outputs', 'info', entries);
}

export function outputsTable(outputs: JsonObject): EntrySection {
  const entries = rowsOf(outputs).map(([name, text]) => entry(name, { details: [text] }));
  return { layout: 'table', title: 'Outputs', columns: ['name', 'value'], entries };
}
