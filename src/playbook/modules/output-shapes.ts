// Warns of an output that is declared as in Terraform, and refuses one whose mark would not keep its value secret.
import { hasTerraformShape, isMarkSet, SENSITIVE_MARKS } from '../../core/values/terraform-outputs.ts';
import { isTemplate } from '../template/compiler.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { child, type MapNode, scalarOf } from '../yaml/tree.ts';

/** A template that only reads a variable. Any other value may have the secret itself, so no hint quotes it. */
const PLAIN_TEMPLATE = /^\{\{\s*([a-z_]\w*(?:\.\w+|\[\d+\])+)\s*\}\}$/i;

const STILL_SHOWN =
  "Its mark makes no secret: JSON, stored plans, the log and other stacks' plans would have the value.";

export function checkTerraformShapes(outputs: MapNode | null, findings: Findings): void {
  for (const [name, entry] of outputs?.entries ?? []) {
    const node = entry.value;
    if (node.kind !== 'map' || !hasTerraformShape([...node.entries.keys()])) continue;
    const marks = SENSITIVE_MARKS.map((mark) => String(scalarOf(child(node, mark))));
    const isMarked = marks.some((mark) => isMarkSet(mark) || isTemplate(mark));
    const variable = PLAIN_TEMPLATE.exec(String(scalarOf(child(node, 'value'))))?.[1];
    const plain = variable === undefined ? '<the value>' : `"{{ ${variable} }}"`;
    const written = isMarked ? `"{{ ${variable ?? '(<the value>)'} | secret }}"` : plain;
    const detail = `The output "${name}" is this whole map, and not only its "value".`;
    findings.add('OUTPUT_SHAPE', isMarked ? `${detail} ${STILL_SHOWN}` : detail, entry, {
      ...(isMarked && { severity: 'error' }),
      hint: `write \`${name}: ${written}\`, and read the output without .value`,
    });
  }
}
