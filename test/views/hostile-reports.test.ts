import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { diagnostic } from '../../src/core/diagnostics.ts';
import type { HistoryEntry, OwnedReport } from '../../src/core/documents/reports.ts';
import { renderJson } from '../../src/views/json/render.ts';
import { driftDocument, orphansDocument, rowsDocument } from '../../src/views/json/reports.ts';
import { anyName, HOSTILE_CASES, whyUnprintable } from './support/hostile.ts';
import {
  driftMarkdown,
  failureMarkdown,
  orphansMarkdown,
  renderAcceptedLines,
  renderDrift,
  renderForget,
  renderHistory,
  renderOrphans,
  renderOwned,
  VERBOSE,
} from './support/render.ts';
import { driftEntry, driftReport, orphanEntry, orphansReport } from './support/reports.ts';

function hostileDrift(name: string) {
  const about = {
    urn: name,
    stack: name,
    why: name,
    purge_time: name,
    diff: { [name]: { desired: name, actual: [name] } },
  };
  return driftReport(
    (['in_sync', 'missing', 'modified', 'untracked', 'not_managed', 'unchecked'] as const).flatMap((drift) => [
      driftEntry({ ...about, drift }),
      driftEntry({ ...about, drift, ignored: name }),
    ]),
    { target: name, diagnostics: [diagnostic('LOG_INVALID', name, { hint: name, urn: name })] },
  );
}

function hostileOrphans(name: string) {
  return orphansReport({
    target: name,
    stack: name,
    orphans: [orphanEntry({ urn: name, stack: name, resource_type: name, since: name, last_execution_id: name })],
    conflicts: [{ urn: name, stacks: [name, name] }],
    aliases: [{ resource_id: name, urns: [name, name] }],
    grants: [
      {
        urn: name,
        stack: 'prod',
        holder: null,
        isPublic: false,
        resource: name,
        role: name,
        member: name,
        condition: { title: name, [name]: name },
      },
    ],
    diagnostics: [
      diagnostic('PERMISSION_DENIED', name, {
        source: { file: name, line: 1, column: 1 },
      }),
    ],
  });
}

function hostileOwned(name: string): OwnedReport {
  const item = { ...orphanEntry({ urn: name, stack: name, since: name }), provider: name, resource_id: name };
  const head = { format_version: '1.0', command: 'log owned', target: name, stack: null, at: name } as const;
  return { ...head, owned: [{ ...item, step: null, stacks: [item.stack] }], tombstoned: 1, diagnostics: [] };
}

function hostileHistory(name: string): readonly HistoryEntry[] {
  const fact = {
    urn: name,
    provider: name,
    service: name,
    resource_type: name,
    verb: 'ensure',
    stack: name,
    desired: name,
    execution_id: name,
    outcome: 'changed',
    step: name,
    resource_id: name,
    digest: name,
    renamed_from: name,
  } as const;
  const entry = { sequence: 1, recordedAt: name, actor: name, json: name };
  return [
    { ...entry, item: { kind: 'fact', fact } },
    { ...entry, item: { kind: 'intent', urn: name, address: name, operation: name } },
    { ...entry, item: { kind: 'outcome', intentSequence: 1, status: name, code: name, operationName: name } },
    { ...entry, item: { kind: 'other', type: name } },
  ];
}

function hostileForget(name: string, done: boolean) {
  const [item] = hostileOwned(name).owned;
  if (item === undefined) throw new Error('unreachable');
  const owned = {
    urn: name,
    stack: name,
    provider: name,
    service: name,
    resourceType: name,
    resourceId: name,
    lastDesired: name,
    lastExecutionId: 1,
    origin: null,
    began: 'said' as const,
    credential: null,
    step: null,
    playbook: null,
  };
  const [history] = hostileHistory(name);
  const fact = done && history?.item.kind === 'fact' ? history.item.fact : null;
  return {
    already: done,
    target: name,
    digest: 'ab'.repeat(32),
    owned,
    fact,
    head: 'x',
    command: 'infra forget x',
  };
}

const place = { command: 'infra plan gone.yaml', file: 'p.yaml', line: 1, column: 2 };
const REMOVAL = (name: string) => ({
  command: 'infra plan gone.yaml',
  file: name,
  steps: 1,
  kept: [{ urn: name, why: name }],
});

const FORMATS: Readonly<Record<string, (name: string) => string>> = {
  'human drift': (name) => renderDrift(hostileDrift(name), VERBOSE),
  'human orphans': (name) => renderOrphans(hostileOrphans(name), REMOVAL(name), VERBOSE),
  'human owned': (name) => renderOwned(hostileOwned(name), VERBOSE),
  'human history': (name) => renderHistory(hostileHistory(name), VERBOSE),
  'human forget': (name) =>
    renderForget(hostileForget(name, false), VERBOSE) + renderForget(hostileForget(name, true), VERBOSE),
  'human accepted lines': (name) =>
    renderAcceptedLines([
      { address: name, field: name, source: { ...place, file: name }, declared: name, accepted: null },
    ]),
  'json drift': (name) => renderJson(driftDocument(hostileDrift(name))),
  'json orphans': (name) => renderJson(orphansDocument(hostileOrphans(name))),
  'json rows': (name) => renderJson(rowsDocument(hostileHistory(name), [])),
  'markdown drift': (name) => driftMarkdown(hostileDrift(name)),
  'markdown orphans': (name) => orphansMarkdown(hostileOrphans(name)),
  'markdown failure': (name) => failureMarkdown('drift', [diagnostic('BUG', name, { hint: name, address: name })]),
};

describe.each(Object.entries(FORMATS))('%s', (_format, render) => {
  test.each(HOSTILE_CASES)('prints %j harmlessly', (_start, name) => {
    expect(whyUnprintable(render(name))).toBeNull();
  });

  test('never prints a raw control character or a CI runner command', async () => {
    await fc.assert(
      fc.property(anyName, (name) => {
        expect(whyUnprintable(render(name))).toBeNull();
      }),
      { numRuns: 40 },
    );
  });
});

const MARKUP = [
  'a | b',
  '<script>alert(1)</script>',
  '<!-- -->',
  '[link](https://evil.example)',
  '![image](https://evil.example/x.png)',
  '`code` **bold** _it_ ~~no~~',
  '@team @acme/owners',
  'fixes #1, acme/repo#2',
  'https://evil.example www.evil.example',
  '$x$ &amp; &#64;team',
  '\\| \\`',
];

describe.each(['markdown drift', 'markdown orphans', 'markdown failure'])('%s', (format) => {
  const render = FORMATS[format] ?? (() => '');

  test.each(MARKUP)('treats %j as plain text', (name) => {
    // Strip the renderer's own markup; no other markup may remain.
    const strip = (text: string) =>
      text.replaceAll(/<\/?code>|<br>|^⚠️ \*\*Warning:\*\*/gm, '').replaceAll(/&#\d+;/g, '·');
    // A <pre> block knows no Markdown, so only a tag could leave it.
    const text = strip(render(name).replaceAll(/^<pre>[^<>]*<\/pre>$/gm, ''));
    expect(text).not.toMatch(/[<>`*~$[\]]/);
    expect(text).not.toMatch(/@\w|#\d|https?:|www\./);
    const cells = (markdown: string) =>
      markdown
        .split('\n')
        .filter((line) => line.startsWith('|'))
        .map((line) => line.split('|').length);
    expect(cells(render(name))).toEqual(cells(render('plain')));
  });
});
