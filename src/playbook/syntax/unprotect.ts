// Reads the top-level key `unprotect`. Each entry names one resource, so that a reviewer sees what may be deleted.

import { isUrn } from '../../core/steps/address.ts';
import type { UnprotectEntry } from '../../core/steps/step.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { entryOf, filled, type MapNode, positionOf, scalarOf, type TreeNode } from '../yaml/tree.ts';
import { ROOT_KEYS } from './keys.ts';

const COPY_URN = 'copy the entry from the plan that holds the delete';

export function readUnprotect(root: MapNode, findings: Findings): readonly UnprotectEntry[] {
  const list = filled(root, 'unprotect');
  if (list === null) return [];
  if (list.kind === 'list') return list.items.flatMap((item) => readEntry(item, findings) ?? []);
  findings.mustBe('unprotect', ROOT_KEYS.unprotect.expected, list);
  return [];
}

function readEntry(node: TreeNode, findings: Findings): UnprotectEntry | null {
  const urn = scalarOf(node);
  if (typeof urn !== 'string') return findings.mustBe('An entry of unprotect', 'a URN', node);
  if (/\{[{%]/.test(urn))
    return findings.invalid("An entry of unprotect can't be a template.", node, "list each stack's URN in full");
  if (urn.includes('*'))
    return findings.invalid("An entry of unprotect can't be a pattern.", node, "list each resource's URN in full");
  if (!isUrn(urn) || urn.trim() !== urn)
    return findings.invalid('An entry of unprotect must be a URN: <cloud>:<service>:<type>:<name>.', node, COPY_URN);
  return { urn, source: positionOf(node) };
}

/** A module's author does not decide what its callers may lose. */
export function refuseUnprotectInModule(root: MapNode, findings: Findings): void {
  const entry = entryOf(root, 'unprotect');
  if (entry !== undefined)
    findings.invalid("A module can't have `unprotect`.", entry, 'move it to the playbook that you run');
}
