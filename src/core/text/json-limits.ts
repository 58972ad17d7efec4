export interface JsonLimits {
  readonly levels: number;
  readonly values?: number;
}

const [QUOTE, COMMA, BACKSLASH] = [0x22, 0x2c, 0x5c];
const [OPEN_LIST, CLOSE_LIST, OPEN_MAP, CLOSE_MAP] = [0x5b, 0x5d, 0x7b, 0x7d];

/** The limit that a JSON text exceeds, if any. Ask before parsing it, which may exhaust the stack or the heap. */
export function exceededLimit(utf8: Uint8Array, { levels, values = Infinity }: JsonLimits): keyof JsonLimits | null {
  let [depth, count, inString] = [0, 0, false];
  for (let index = 0; index < utf8.length; index += 1) {
    const byte = utf8[index];
    if (inString) {
      if (byte === BACKSLASH) index += 1;
      else if (byte === QUOTE) inString = false;
    } else if (byte === QUOTE) inString = true;
    else if (byte === COMMA) count += 1;
    else if (byte === CLOSE_LIST || byte === CLOSE_MAP) depth -= 1;
    else if (byte === OPEN_LIST || byte === OPEN_MAP) {
      depth += 1;
      count += 1;
    }
    if (depth > levels) return 'levels';
  }
  return count > values ? 'values' : null;
}
