import { describe, expect, test } from 'vitest';
import { advice, finished } from '../../src/core/command-hints.ts';
import { type Diagnostic, diagnostic, scrubbed } from '../../src/core/diagnostics.ts';
import { withoutStateSecrets } from '../../src/verbs/watching/state-secrets.ts';
import { renderDot } from '../../src/views/graph/dot.ts';
import { renderMermaid } from '../../src/views/graph/mermaid.ts';
import { renderHtml } from '../../src/views/html/render.ts';
import { renderDiagnostics } from '../../src/views/human/diagnostics.ts';
import { diagnosticDocument } from '../../src/views/json/diagnostic.ts';
import { renderJson } from '../../src/views/json/render.ts';
import { failureView } from '../../src/views/model/failure.ts';
import { renderGithub } from '../../src/views/pipeline/github.ts';
import { renderJunit } from '../../src/views/pipeline/junit.ts';
import { renderSarif } from '../../src/views/pipeline/sarif.ts';
import { PLAIN } from './support/plans.ts';
import { failureMarkdown } from './support/render.ts';

const SECRET = 'correcthorse';
const SPLIT = advice`It has correct${finished('horse')}.`;
const LEAKY = diagnostic('INVALID_VALUE', SPLIT, { hint: SPLIT });

const RUN = { command: 'plan', version: '1.0.0', playbook: null, pathOf: (file: string) => file };
const viewOf = (item: Diagnostic) => failureView('plan', [item]);

const FORMATS: Record<string, (item: Diagnostic) => string> = {
  text: (item) => renderDiagnostics([item], PLAIN),
  json: (item) => renderJson(diagnosticDocument(item)),
  markdown: (item) => failureMarkdown('plan', [item]),
  html: (item) => renderHtml(viewOf(item), RUN),
  github: (item) => renderGithub(viewOf(item), RUN),
  junit: (item) => renderJunit(viewOf(item), RUN),
  sarif: (item) => renderSarif(viewOf(item), RUN),
  dot: (item) => renderDot(viewOf(item)),
  mermaid: (item) => renderMermaid(viewOf(item)),
};

describe.each([
  { source: 'a playbook', hidden: scrubbed(LEAKY, (text) => text.replace(SECRET, '***')) },
  { source: 'a state', hidden: withoutStateSecrets(LEAKY, [SECRET]) },
])('a secret of $source that spans two parts of a sentence', ({ hidden }) => {
  test.each(Object.entries(FORMATS))('is hidden in %s', (_format, render) => {
    expect(render(LEAKY)).toContain(SECRET);
    expect(render(hidden)).not.toContain(SECRET);
  });
});
