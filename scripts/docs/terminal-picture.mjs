// Draws a terminal's text as an SVG without scripts or foreign fonts, which GitHub shows as it is.
const [FONT, CELL, ROW, MARGIN, BAR] = [13, 7.83, 19, 26, 38];

/** The classes of the picture, by the colour codes that infra prints. */
const INKS = { 1: 'bold', 2: 'dim', 31: 'red', 32: 'green', 33: 'yellow', 36: 'cyan' };
// biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes start with ESC
const COLOUR = /\u001b\[([\d;]*)m/g;

const STYLE = `
text { font: ${FONT}px ui-monospace, SFMono-Regular, Menlo, Consolas, "Liberation Mono", monospace; fill: #c3ccd9; white-space: pre }
.bold { font-weight: 700; fill: #f3f6fb } .dim { fill: #8592a6 }
.red { fill: #ff8078 } .green { fill: #6fdd8b } .yellow { fill: #f2c55c } .cyan { fill: #6ccbff }
.command { fill: #ffffff } .violet { fill: #a98bff }
`;

export function withoutColour(text) {
  return text.replace(COLOUR, '');
}

/** `lines` keep their colour codes. Commands get a grey band, and `marks` has a pattern of lines for each other band. */
export function terminalPicture({ title, description, lines, columns, marks }) {
  const width = Math.ceil(columns * CELL) + 2 * MARGIN;
  const topOf = (index) => BAR + 16 + index * ROW;
  const height = topOf(lines.length) + 18;
  const plain = lines.map(withoutColour);
  const isCommand = (index) =>
    index >= 0 && (plain[index].startsWith('$ ') || (isContinued(plain[index - 1]) && isCommand(index - 1)));
  const rows = spansOf(lines).flatMap((line, index) => {
    const band = (name, opacity, size = width - 2) =>
      `<rect class="${name}" opacity="${opacity}" x="1" y="${topOf(index)}" width="${size}" height="${ROW}"/>`;
    const mark = Object.keys(marks).find((name) => marks[name].test(plain[index]));
    return [
      ...(isCommand(index) ? [band('command', 0.07)] : []),
      ...(mark === undefined ? [] : [band(mark, 0.2), band(mark, 1, 3)]),
      ...(line === '' ? [] : [`<text x="${MARGIN}" y="${topOf(index) + 14}">${line}</text>`]),
    ];
  });
  return `${[
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" xml:space="preserve">`,
    `<title>${escaped(description)}</title>`,
    `<style>${STYLE}</style>`,
    `<rect x=".5" y=".5" width="${width - 1}" height="${height - 1}" rx="10" fill="#10151f" stroke="#2d3748"/>`,
    `<path d="M1 ${BAR}V11q0-10 10-10H${width - 11}q10 0 10 10V${BAR}z" fill="#1a2230"/>`,
    ...['#ff5f57', '#febc2e', '#28c840'].map(
      (fill, index) => `<circle cx="${22 + 20 * index}" cy="${BAR / 2}" r="6" fill="${fill}"/>`,
    ),
    `<text class="dim" x="${width / 2}" y="${BAR / 2 + 5}" text-anchor="middle">${escaped(title)}</text>`,
    ...rows,
    '</svg>',
  ].join('\n')}\n`;
}

function isContinued(line = '') {
  return line.endsWith(' \\');
}

/** The markup of each line. A colour lasts until the next code, also across the end of a line. */
function spansOf(lines) {
  let classes = '';
  const spanOf = (part, index) => {
    const isCode = index % 2 === 1;
    if (isCode)
      classes = part
        .split(';')
        .flatMap((code) => INKS[code] ?? [])
        .join(' ');
    if (isCode || part === '') return '';
    return classes === '' ? escaped(part) : `<tspan class="${classes}">${escaped(part)}</tspan>`;
  };
  return lines.map((line) => line.split(COLOUR).map(spanOf).join(''));
}

function escaped(text) {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
