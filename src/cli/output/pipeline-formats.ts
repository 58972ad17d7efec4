import { relative, resolve, sep } from 'node:path';
import { VERSION } from '../../library/version.ts';
import { hierarchyLocator } from '../../library/wiring/catalogues.ts';
import { LIMIT } from '../../views/markdown/fit-size-limit.ts';
import { renderMarkdown } from '../../views/markdown/render.ts';
import { withPlaces } from '../../views/model/resources.ts';
import type { View } from '../../views/model/view.ts';
import type { RunContext } from '../../views/pipeline/findings.ts';
import { renderGithub } from '../../views/pipeline/github.ts';
import { renderJunit } from '../../views/pipeline/junit.ts';
import { renderSarif } from '../../views/pipeline/sarif.ts';
import type { Invocation } from '../command.ts';
import type { ViewFormat } from '../formats.ts';

type Renderer = (view: View, context: RunContext & { readonly room: number }) => string;

/** The pictures load lazily, so that no other format pays for them. */
const RENDERERS: Readonly<Record<ViewFormat, () => Renderer | Promise<Renderer>>> = {
  markdown: () => renderMarkdown,
  github: () => renderGithub,
  sarif: () => renderSarif,
  junit: () => renderJunit,
  html: async () => (await import('../../views/html/render.ts')).renderHtml,
  dot: async () => (await import('../../views/graph/dot.ts')).renderDot,
  mermaid: async () => (await import('../../views/graph/mermaid.ts')).renderMermaid,
};

interface Run extends Pick<Invocation, 'host' | 'operands'> {
  readonly command: string;
}

export async function renderForPipeline(
  format: ViewFormat,
  view: View,
  { host, operands, command }: Run,
  reserved = 0,
): Promise<string> {
  const checkout = host.env['GITHUB_WORKSPACE'] || host.env['CI_PROJECT_DIR'] || host.cwd;
  const root = relative(checkout, host.cwd).split(sep)[0] === '..' ? host.cwd : checkout;
  const render = await RENDERERS[format]();
  return render(withPlaces(view, await hierarchyLocator()), {
    command,
    room: LIMIT - reserved,
    version: VERSION,
    playbook: operands.find((operand) => /^[^:]*\.(ya?ml|json)$/i.test(operand)) ?? null,
    pathOf: (file) => relative(root, resolve(host.cwd, file)).replaceAll(sep, '/'),
  });
}
