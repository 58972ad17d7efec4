import { relative, resolve, sep } from 'node:path';
import { renderMarkdown } from '../../views/markdown/render.ts';
import type { View } from '../../views/model/view.ts';
import { renderGithub } from '../../views/pipeline/github.ts';
import { renderJunit } from '../../views/pipeline/junit.ts';
import { renderSarif } from '../../views/pipeline/sarif.ts';
import type { Invocation } from '../command.ts';
import type { PipelineFormat } from '../flag-values.ts';
import { VERSION } from '../version.ts';

const RENDERERS = { markdown: renderMarkdown, github: renderGithub, sarif: renderSarif, junit: renderJunit };

interface Run extends Pick<Invocation, 'host' | 'operands'> {
  readonly command: string;
}

export function renderForPipeline(format: PipelineFormat, view: View, { host, operands, command }: Run): string {
  const checkout = host.env['GITHUB_WORKSPACE'] || host.env['CI_PROJECT_DIR'] || host.cwd;
  const root = relative(checkout, host.cwd).split(sep)[0] === '..' ? host.cwd : checkout;
  return RENDERERS[format](view, {
    command,
    version: VERSION,
    playbook: operands.find((operand) => /^[^:]*\.(ya?ml|json)$/i.test(operand)) ?? null,
    pathOf: (file) => relative(root, resolve(host.cwd, file)).replaceAll(sep, '/'),
  });
}
