// A fileset has only its files' paths. So its hash stays when a file is edited, and triggers no deploy.
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Expression } from './expression.ts';

/** These filters give the names on purpose. */
const GIVES_NAMES = ['list', 'length'];

/** The warning for `filesets.code | hash`, also with other filters between the two. Null for any other expression. */
export function hashedFileset(expression: Expression): Diagnostic | null {
  if (expression.kind !== 'filter' || expression.name !== 'hash' || !isOfFileset(expression.operand)) return null;
  const detail = "hash reads only the paths of a fileset's files, so an edit of a file does not change it.";
  const hint =
    'leave the hash out, since `archive` and `file` upload new contents by themselves; to hash only the names, write `| list | hash`';
  return diagnostic('FILESET_HASHED', detail, { hint });
}

function isOfFileset(expression: Expression): boolean {
  if (expression.kind === 'member') return isOfFileset(expression.object);
  if (expression.kind === 'filter') return !GIVES_NAMES.includes(expression.name) && isOfFileset(expression.operand);
  return expression.kind === 'name' && expression.name === 'filesets';
}
