import { Findings } from './diagnostic-collector.ts';
import { FullReader } from './full-reader.ts';
import { readLargeJson } from './large-json.ts';
import { warnOfInterpolation, warnOfLookAlikes } from './look-alikes.ts';
import { readInSlices } from './sliced-reader.ts';
import { Origin, type TreeNode } from './tree.ts';
import { isAssignments, refuseFile, startsLikeYaml } from './wrong-files.ts';

const NOT_YAML = 'The file has another format.';
const SLICED_FROM_LENGTH = 64 * 1024;
/** If a slice of a longer text is invalid, the text is not parsed again whole. */
const TOO_LONG_FOR_WHOLE = 8 * 1024 * 1024;
const LARGE_JSON_FROM_LENGTH = 256 * 1024;

/** Reads one YAML document. Null when it can't be read or is empty; the findings say why. */
export function readYaml(text: string, file: string, findings: Findings): TreeNode | null {
  return readFile(text, file, findings, readDocument);
}

/** Reads the value of a `--set`, which need not be a list or a mapping. */
export function readYamlValue(text: string, file: string, findings: Findings): TreeNode | null {
  return readDocument(text, openText(text, file, findings), findings);
}

/** Reads a file of several documents, without the empty ones and those that can't be read. */
export function readDocuments(text: string, file: string, findings: Findings): readonly TreeNode[] {
  return readFile(text, file, findings, splitDocuments) ?? [];
}

function splitDocuments(text: string, origin: Origin, findings: Findings): readonly TreeNode[] {
  const reader = new FullReader(origin, findings);
  let offset = 0;
  // At the start of a line, the marker ends a document even inside a string.
  return text.split(/^---(?=\s|$)/m).flatMap((piece) => {
    const start = offset;
    offset += piece.length + '---'.length;
    const isEmpty = piece.split('\n').every((line) => /^\s*(#|$)/.test(line));
    return isEmpty ? [] : (reader.read(piece, start) ?? []);
  });
}

/** The same as `readYaml` for a file of `data`, which may be a large export. */
export function readDataFile(text: string, file: string, findings: Findings): TreeNode | null {
  const tree = readFile(text, file, findings, readData);
  return tree !== null && isAssignments(tree) ? refuseFile(NOT_YAML, tree, findings) : tree;
}

function readData(text: string, origin: Origin, findings: Findings): TreeNode | null {
  const json = text.length >= LARGE_JSON_FROM_LENGTH ? readLargeJson(text, origin, findings) : undefined;
  return json === undefined ? readDocument(text, origin, findings) : json;
}

type Reader<T> = (text: string, origin: Origin, findings: Findings) => T;

/** The syntax errors of a file in another format would quote it, and would not help. It gets one error in their place. */
function readFile<T>(text: string, file: string, findings: Findings, read: Reader<T>): T | null {
  if (startsLikeYaml(text)) return read(text, openText(text, file, findings), findings);
  const origin = new Origin(file, text);
  return (
    findings.tentatively(() => read(text, origin, findings)) ?? refuseFile(NOT_YAML, { origin, offset: 0 }, findings)
  );
}

function openText(text: string, file: string, findings: Findings): Origin {
  const origin = new Origin(file, text);
  warnOfLookAlikes(text, origin, findings);
  warnOfInterpolation(text, origin, findings);
  return origin;
}

function readDocument(text: string, origin: Origin, findings: Findings): TreeNode | null {
  if (text.length >= SLICED_FROM_LENGTH) {
    const ofSlices = new Findings();
    const reader = new FullReader(origin, ofSlices);
    const tree = readInSlices(text, ({ start, end }) => reader.read(text.slice(start, end), start));
    if (tree !== null) return tree;
    if (ofSlices.failed && text.length > TOO_LONG_FOR_WHOLE) {
      for (const item of ofSlices.list()) findings.push(item);
      return null;
    }
  }
  return new FullReader(origin, findings).read(text, 0);
}
