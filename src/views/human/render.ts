import { type DangerLine, dangerGroups } from '../model/danger-kinds.ts';
import { type Entry, entryHead, type Line, type View } from '../model/view.ts';
import { block, escapeText, hanging } from '../text.ts';
import { renderDiagnostics } from './diagnostics.ts';
import { fitted, foldCommand } from './fit.ts';
import { sectionLines } from './sections.ts';
import { type HumanOptions, paint } from './style.ts';

/** A terminal shows the end of a long output, so the dangers stand next to the summary. */
export function renderText(view: View, options: HumanOptions): string {
  const ending = [
    ...(view.summary === null ? [] : [paint(options, 'bold', view.summary)]),
    ...view.closing.flatMap((line) => closingLines(line, options)),
  ];
  const paragraphs = [
    block(view.title === null ? [] : [view.title]),
    ...view.sections.map((section) => block(sectionLines(section, options))),
    renderDiagnostics(view.diagnostics, options),
    block(dangerLines(withoutWarnings(view), options)),
    block(ending),
  ];
  return fitted(paragraphs.filter((text) => text !== '').join('\n'), options);
}

/** A danger may quote its step's warning, which is printed above with its code and hint. */
function withoutWarnings({ dangers, sections }: View): readonly DangerLine[] {
  if (dangers.length === 0) return dangers;
  const diagnosed = sections
    .flatMap(({ entries }): readonly Entry[] => entries)
    .filter((item) => item.diagnostics.length > 0);
  const printed = new Map(diagnosed.map((item) => [item.name, item.diagnostics]));
  return dangers.map((danger) => {
    const warnings = (printed.get(danger.name) ?? []).filter(({ severity }) => severity === 'warning');
    const rest = warnings.reduce((text, { detail }) => text.replace(` ${escapeText(detail)}`, ''), danger.text);
    return rest === danger.text ? danger : { ...danger, text: rest.replace(/[:.]$/, '') };
  });
}

const PLAIN_DANGERS_LISTED = 10;

function dangerLines(dangers: readonly DangerLine[], options: HumanOptions): readonly string[] {
  return dangerGroups(dangers).flatMap(({ title, isPlain, members }) => {
    const heading = paint(options, 'warning', `${title} (${members.length}):`);
    if (isPlain && !options.verbose && members.length > PLAIN_DANGERS_LISTED) return `${heading} see above`;
    const lines = members.flatMap((danger) => {
      const [first = '', ...rest] = hanging(entryHead(danger), '      ', options.width);
      return [`  ${first.trimStart()}`, ...rest];
    });
    return [heading, ...lines];
  });
}

function closingLines(line: Line, options: HumanOptions): readonly string[] {
  if (typeof line === 'string') return [line];
  if ('command' in line) return foldCommand(`  ${line.command}`, options.hasWindow ? options.width : Infinity);
  return [paint(options, 'warning', line.warning)];
}
