import { failure } from '../../core/diagnostics.ts';
import { type Format, PICTURE_FORMATS, parseFormat } from '../formats.ts';

export interface OutputFile {
  readonly format: Format;
  readonly path: string;
}

const ENDINGS = {
  '.json': 'json',
  '.ndjson': 'ndjson',
  '.jsonl': 'ndjson',
  '.md': 'markdown',
  '.markdown': 'markdown',
  '.sarif': 'sarif',
  '.xml': 'junit',
  '.html': 'html',
  '.htm': 'html',
  '.dot': 'dot',
  '.gv': 'dot',
  '.mmd': 'mermaid',
  '.tf': 'terraform',
} as const;

/** Reads `--out json=plan.json` or `--out plan.json`. A file whose name holds `=` needs its format in front. */
export function parseOut(value: string, format: Format, formats: readonly Format[]): OutputFile {
  const [, prefix, path = value] = /^([a-z]+)=(.+)$/.exec(value) ?? [];
  if (prefix !== undefined) return { format: parseFormat(prefix, formats), path };
  const byEnding = Object.entries(ENDINGS).find(([ending]) => path.toLowerCase().endsWith(ending))?.[1];
  const known = formats.find((one) => one === byEnding);
  // A `--format` other than `human` applies to every file but a .tf file, which Terraform would load.
  if (format !== 'human' && known !== 'terraform') return { format, path };
  if (known === undefined && PICTURE_FORMATS.some((one) => one === byEnding)) {
    const detail = `--out ${path} asks for ${byEnding}, but the formats are ${formats.join(', ')}.`;
    throw failure('USAGE', detail, `choose another ending, or name the format: --out json=${path}`);
  }
  return { format: known ?? formats[0] ?? format, path };
}
