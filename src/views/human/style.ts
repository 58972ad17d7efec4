/** Colour only emphasises: the output must say the same without it. */
export type Ink = 'add' | 'change' | 'remove' | 'error' | 'warning' | 'info' | 'dim' | 'bold';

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
}

export interface HumanOptions extends Style {
  /** Also list unchanged steps and requests. */
  readonly verbose: boolean;
  readonly showReads: boolean;
}

export function paint({ color }: Pick<Style, 'color'>, ink: Ink, text: string): string {
  return color ? `\u001b[${CODES[ink]}m${text}\u001b[0m` : text;
}

/** A heading with a count, the lines of each entry, and a blank line. Nothing if there is no entry. */
export function section(
  style: Style,
  ink: Ink,
  title: string,
  entries: readonly (string | readonly string[])[],
): readonly string[] {
  return entries.length === 0 ? [] : [paint(style, ink, `${title} (${entries.length})`), ...entries.flat(), ''];
}
