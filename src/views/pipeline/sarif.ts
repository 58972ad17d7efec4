import { digestOf } from '../../core/value.ts';
import { renderJson } from '../json/render.ts';
import type { View } from '../model/view.ts';
import { escapeText } from '../text.ts';
import { type Finding, findingsOf, listingsOf, type RunContext, summaryTexts } from './findings.ts';

const SCHEMA = 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json';

export function renderSarif(view: View, context: RunContext): string {
  const findings = findingsOf(view);
  const titles = new Map(findings.map(({ rule, title }) => [rule, title]));
  const rules = [...titles].map(([id, text]) => ({ id, shortDescription: { text } }));
  const results = findings.map((finding) => ({
    ruleId: finding.rule,
    ruleIndex: rules.findIndex(({ id }) => id === finding.rule),
    level: finding.severity,
    message: { text: finding.lines.map(withoutLinks).join('\n') },
    locations: locationsOf(finding, context),
    // The instances of a loop share a line.
    partialFingerprints: { 'infra/v1': digestOf([finding.rule, finding.lines[0] ?? '']) },
  }));
  const run = {
    tool: { driver: { name: 'infra', version: context.version, rules } },
    invocations: [{ executionSuccessful: findings.every(({ severity }) => severity !== 'error') }],
    results,
    properties: { command: context.command, summary: summaryTexts(view), listings: listingsOf(view) },
  };
  return renderJson({ $schema: SCHEMA, version: '2.1.0', runs: [run] });
}

/** Even in a plain message, SARIF reads `[text](target)` as a link and `{0}` as a placeholder. */
function withoutLinks(line: string): string {
  const escaped = line.includes('](') ? line.replace(/[\\[\]]/g, '\\$&') : line;
  return escaped.replace(/\{\d+\}/g, '{$&}');
}

/** GitHub takes no result without a file, so one that has no position is put at the top of the playbook. */
function locationsOf({ source, name }: Finding, { playbook, pathOf }: RunContext): readonly object[] {
  const file = source?.file ?? playbook;
  const logical = name === null ? null : { logicalLocations: [{ fullyQualifiedName: name, kind: 'resource' }] };
  if (file === null) return logical === null ? [] : [logical];
  const uri = escapeText(pathOf(file)).split('/').map(encodeURIComponent).join('/');
  const region = { startLine: source?.line ?? 1, startColumn: source?.column ?? 1 };
  return [{ physicalLocation: { artifactLocation: { uri }, region }, ...logical }];
}
