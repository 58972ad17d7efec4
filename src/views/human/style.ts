import type { Detail, Ink } from '../model/view.ts';

const CODES: Readonly<Record<Ink, string>> = {
  add: '32',
  change: '33',
  remove: '31',
  error: '1;31',
  warning: '33',
  info: '36',
  dim: '2',
  bold: '1',
};

/** The CLI inspects the terminal and passes these, so that views stay pure. */
export interface Style {
  readonly color: boolean;
  /** Columns. */
  readonly width: number;
  /** The width is a window's, so no line may exceed it. Otherwise only sentences are wrapped. */
  readonly hasWindow?: boolean;
}

export interface HumanOptions extends Style, Omit<Detail, keyof Style> {
  /** A plan has one line for each step. */
  readonly brief?: boolean;
}

export function paint({ color }: Pick<Style, 'color'>, ink: Ink, text: string): string {
  return color ? `\u001b[${CODES[ink]}m${text}\u001b[0m` : text;
}
