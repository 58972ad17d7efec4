import { digestOf } from '../../core/values/value.ts';
import { renderJson } from '../json/render.ts';
import type { View } from '../model/view.ts';
import { escapeText } from '../text.ts';
import { type CiFinding, findingsOf, listingsOf, quotedFindings, type RunContext, summaryTexts } from './findings.ts';

const SCHEMA = 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json';

export function renderSarif(view: View, context: RunContext): string {
  // Scripts filter by rule, so a warning keeps its own result beside the danger's.
  const findings = [...findingsOf(view), ...quotedFindings(view)];
  const titles = new Map(findings.map(({ rule, title }) => [rule, title]));
  const rules = [...titles].map(([id, text]) => ({ id, shortDescription: { text } }));
  const fingerprints = fingerprintsOf(findings);
  const results = findings.map((finding, index) => ({
    ruleId: finding.rule,
    ruleIndex: rules.findIndex(({ id }) => id === finding.rule),
    level: finding.severity,
    message: { text: finding.lines.map(withoutLinks).join('\n') },
    locations: locationsOf(finding, context),
    partialFingerprints: fingerprints[index] ?? {},
  }));
  const run = {
    tool: { driver: { name: 'infra', version: context.version, rules } },
    invocations: [{ executionSuccessful: findings.every(({ severity }) => severity !== 'error') }],
    results,
    properties: { command: context.command, summary: summaryTexts(view), listings: listingsOf(view) },
  };
  return renderJson({ $schema: SCHEMA, version: '2.1.0', runs: [run] });
}

/** GitHub tells alerts apart by `primaryLocationLineHash` alone. A hash of the line would merge the instances of a loop. */
function fingerprintsOf(findings: readonly CiFinding[]): readonly Readonly<Record<string, string>>[] {
  const counts = new Map<string, number>();
  return findings.map(({ rule, lines }) => {
    const digest = digestOf([rule, lines[0] ?? '']);
    const count = (counts.get(digest) ?? 0) + 1;
    counts.set(digest, count);
    return { 'infra/v1': digest, primaryLocationLineHash: `${digest.slice(0, 16)}:${count}` };
  });
}

/** Even in a plain message, SARIF reads `[text](target)` as a link and `{0}` as a placeholder. */
function withoutLinks(line: string): string {
  const escaped = line.includes('](') ? line.replace(/[\\[\]]/g, '\\$&') : line;
  return escaped.replace(/\{\d+\}/g, '{$&}');
}

/** GitHub rejects the whole report if one result has no file, so a finding without a position gets the top of one. */
function locationsOf({ source, name }: CiFinding, { playbook, pathOf }: RunContext): readonly object[] {
  const file = source?.file ?? playbook ?? 'infra.yaml';
  const logical = name === null ? null : { logicalLocations: [{ fullyQualifiedName: name, kind: 'resource' }] };
  const uri = escapeText(pathOf(file)).split('/').map(encodeURIComponent).join('/');
  const region = { startLine: source?.line ?? 1, startColumn: source?.column ?? 1 };
  return [{ physicalLocation: { artifactLocation: { uri }, region }, ...logical }];
}
