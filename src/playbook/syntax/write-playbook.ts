import { Document, Scalar, visit } from 'yaml';
import { isExpression } from '../../core/documents/terraform-import.ts';
import { isUnknown, type Reference, type Unknown, type Value, type ValueObject } from '../../core/values/value.ts';
import { escapeLine, needsEscapes } from './escapes.ts';
import { tidyDefaults, tidyLines, tidyStep } from './value-layout.ts';

/** A step to write. Unknown values become references. */
export interface StepText {
  readonly comment: readonly string[];
  readonly step: string;
  readonly dependsOn?: readonly string[];
  /** The keys of its tool beside `kind`, in this order. A short step has its own keys here too. */
  readonly tool: ValueObject;
}

export interface SectionText {
  readonly comment: readonly string[];
  readonly steps: readonly StepText[];
}

export interface PlaybookText {
  readonly comment: readonly string[];
  readonly name: string;
  readonly defaults: ValueObject;
  readonly sections: readonly SectionText[];
  readonly hasShortSteps?: boolean;
  /** If set, the playbook is laid out for people, with blocks of text, and as `infra fmt` would leave it. */
  readonly workload?: ValueObject;
  readonly closingComment?: readonly string[];
}

const NAME = /^[A-Za-z_][A-Za-z0-9_]*$/;

/** Writes a playbook that loads back to the same values. Template syntax and control characters are escaped. */
export function writePlaybook(playbook: PlaybookText): string {
  const { comment, name, defaults, sections, workload, hasShortSteps = false, closingComment = [] } = playbook;
  const entry = ({ step, dependsOn = [], tool }: StepText) => ({
    step,
    ...(dependsOn.length > 0 && { depends_on: dependsOn }),
    ...(hasShortSteps ? tool : { tool: { kind: 'provider', ...tool } }),
  });
  const version = hasShortSteps ? { apiVersion: 'infra/v1' } : { apiVersion: 'noetl.io/v2', kind: 'Playbook' };
  const variables = Object.keys(workload ?? {}).length > 0 && { workload };
  const head = { ...version, metadata: { name }, ...variables, defaults: workload ? tidyDefaults(defaults) : defaults };
  const stepLines = (step: StepText) =>
    workload ? tidyLines(written({ workflow: [tidyStep(entry(step))] })).slice(1) : yamlLines([entry(step)], '  ');
  const headLines = workload ? tidyLines(written(head as Value)) : yamlLines(head, '');
  const parts = [...commentLines(comment, ''), ...headLines, 'workflow:'];
  // A further empty line would become part of a block that ends in one.
  const separate = () => parts.at(-1) === '' || parts.push('');
  for (const [index, section] of sections.entries()) {
    if (index > 0) separate();
    parts.push(...commentLines(section.comment, '  '));
    for (const step of section.steps) parts.push(...commentLines(step.comment, '  '), ...stepLines(step));
  }
  if (closingComment.length > 0) separate();
  return `${[...parts, ...commentLines(closingComment, '')].join('\n')}\n`;
}

function commentLines(lines: readonly string[], indent: string): readonly string[] {
  return lines.map((line) => `${indent}# ${escapeLine(line)}`.trimEnd());
}

/** Writes every text on one line, so that indenting the lines changes no value. */
function yamlLines(value: object, indent: string): readonly string[] {
  const options = { version: '1.2', compat: 'yaml-1.1', aliasDuplicateObjects: false } as const;
  const document = new Document(written(value as Value), options);
  visit(document, {
    Scalar: (_key, node) => {
      // Escapes are valid only in double quotes.
      if (needsEscapes(String(node.value))) node.type = Scalar.QUOTE_DOUBLE;
    },
  });
  const text = document.toString({ lineWidth: 0, blockQuote: false, doubleQuotedMinMultiLineLength: Infinity });
  const lines = text.trimEnd().split('\n');
  return lines.map((line) => (line === '' ? line : indent + escapeLine(line)));
}

/** Escapes strings, and turns unknown values into templates. */
function written(value: Value): unknown {
  if (typeof value === 'string') return literal(value);
  if (isUnknown(value)) return template(value);
  if (Array.isArray(value)) return value.map((item: Value) => written(item));
  if (typeof value !== 'object' || value === null) return value;
  return new Map(Object.entries(value as ValueObject).map(([key, item]) => [key, written(item)]));
}

/** Escapes each brace that would open a template. */
function literal(text: string): string {
  return text.replace(/\{(?=[{%#])/g, "{{ '{' }}");
}

function template(value: Unknown): string {
  if (value.parts === null) throw new TypeError('a template that decides on a result has no text of its own');
  return value.parts
    .map((part) => (typeof part === 'string' ? literal(part).replace(/\{$/, "{{ '{' }}") : reference(part)))
    .join('');
}

function reference(part: Reference): string {
  return `{{ ${isExpression(part) ? part.path : resultText(part.address, part.path)} }}`;
}

/** The expression for a step's result. `element` is the expression for a key of its loop. */
export function resultText(name: string, path: string, element: string | null = null): string {
  const step = NAME.test(name) ? `.${name}` : `['${name.replace(/[\\']/g, '\\$&')}']`;
  return `steps${step}${element === null ? '' : `[${element}]`}.${path.replace(/\.(\d+)\b/g, '[$1]')}`;
}
