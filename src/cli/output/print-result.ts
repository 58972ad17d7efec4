import { FORMAT_VERSION } from '../../core/documents/enums.ts';
import type { DocsRequest } from '../../library/wiring/field-descriptions.ts';
import { renderDiagnostics } from '../../views/human/diagnostics.ts';
import { fitted } from '../../views/human/wrap-lines.ts';
import { jsonLine, renderJson } from '../../views/json/render.ts';
import type { Invocation } from '../command.ts';
import { styleOf } from '../host/host.ts';

interface Answer {
  readonly text: string;
  /** The command's own JSON keys. */
  readonly keys: object;
}

/** Prints the result of a command that has no events and no `--out`. The command has already checked `--format`. */
export function printAnswer({ host, flags }: Invocation, command: string, { text, keys }: Answer): void {
  const document = { format_version: FORMAT_VERSION, command, ...keys };
  if (flags.format === 'ndjson') {
    const time = new Date(host.now()).toISOString();
    host.stdout.write(jsonLine({ type: 'summary', '@timestamp': time, '@level': 'info', ...document }));
  } else {
    host.stdout.write(
      flags.format === 'json' ? renderJson(document) : fitted(text, styleOf(host.stdout, host.env, flags)),
    );
  }
}

/** Undefined without `--docs`. A failed download is a warning on stderr, so that stdout stays one document. */
export function docsRequest({ host, flags }: Invocation): DocsRequest | undefined {
  if (!flags.docs) return undefined;
  const style = styleOf(host.stderr, host.env, flags);
  return { host, warn: (warning) => host.stderr.write(renderDiagnostics([warning], style, { isCounted: false })) };
}
