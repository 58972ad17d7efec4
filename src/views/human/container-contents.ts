// The resources that go with a container stand under its delete.

import {
  type Fold,
  foldsOf,
  isInCells,
  listedInRow,
  nameOfFold,
  type TableLines,
  type TableRoom,
  tableOf,
} from '../model/folds.ts';
import type { StepEntry } from '../model/view.ts';
import { columnWidth, displayWidth, pad, wrap } from '../text.ts';
import { detailLines } from './details.ts';
import { type HumanOptions, paint } from './style.ts';

/** A longer name does not widen the column. */
const NAME_COLUMN = 24;
const INDENT = '        ';

/** By the address of the outermost listed container. A step with a diagnostic keeps its own entry. */
export function contentsByContainer(entries: readonly StepEntry[]): ReadonlyMap<string, readonly StepEntry[]> {
  const candidates = entries.filter(
    ({ container, part, step, sequel }) => container && part && step.diagnostics.length === 0 && sequel === undefined,
  );
  if (candidates.length === 0) return new Map();
  const listed = new Set(entries.map(({ step }) => step.address));
  const carried = candidates.filter(({ container = '' }) => listed.has(container));
  const containers = new Map(carried.map(({ step, container = '' }) => [step.address, container]));
  const outermost = (address: string): string => {
    const container = containers.get(address);
    return container === undefined ? address : outermost(container);
  };
  return Map.groupBy(carried, ({ step }) => outermost(step.address));
}

export function contentLines(
  contents: readonly StepEntry[],
  containers: number,
  options: HumanOptions,
): readonly string[] {
  if (contents.length === 0) return [];
  const folds = foldsOf(contents, (item) => (ownDetails(item).length === 0 ? item : undefined));
  const column = columnWidth(folds.map(nameOfFold), NAME_COLUMN);
  return [
    `  and with ${containers === 1 ? 'it' : 'them'}:`,
    ...folds.flatMap((fold) => foldLines(fold, column, options)),
  ];
}

const ownDetails = (item: StepEntry) => item.details.filter((detail) => !isInCells(detail, item));

function foldLines(
  fold: Fold<StepEntry>,
  column: number,
  { width, hasWindow, color }: HumanOptions,
): readonly string[] {
  const [first] = fold;
  const name = pad(nameOfFold(fold), column);
  const room = { first: width - displayWidth(`    - ${name}  `), below: width - INDENT.length, hasWindow };
  const { text, below } =
    fold.length > 1 || first.part?.fields ? listedInRow(tableOf(fold), room) : subjectLines(first, room);
  return [
    `    ${paint({ color }, first.ink, first.sign)} ${name}  ${text}`,
    ...detailLines([...below, ...ownDetails(first)], INDENT, width),
  ];
}

/** The kind stays beside the step, and a long name goes to the next line. */
function subjectLines({ subject, part }: StepEntry, room: TableRoom): TableLines {
  if (part === undefined || !room.hasWindow || displayWidth(subject) <= room.first) return { text: subject, below: [] };
  return { text: part.kind, below: wrap(subject.slice(part.kind.length + 1), room.below) };
}
