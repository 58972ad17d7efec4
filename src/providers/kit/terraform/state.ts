// A state that is taken for the list of what Terraform owns. A file that is mistaken for an empty state would turn into
// an all-clear, so this reader refuses more than `readDocument` does.
import { isJsonObject, type Json, type JsonObject, textAt } from '../../../core/values/value.ts';
import {
  documentOf,
  type Instance,
  isRawState,
  parseDocument,
  type TerraformDocument,
  unreadable,
} from './document.ts';
import type { IsSensitive } from './sensitive.ts';

export interface TerraformState {
  /** Its path or URL for reports, or `stdin`. */
  readonly name: string;
  /** A lock file lies beside it, so Terraform may be running. */
  readonly isLocked: boolean;
  readonly document: TerraformDocument;
}

/** Terraform keeps a state's lineage for life, and raises its serial with each write. */
export interface StateVersion {
  /** Null for the output of `terraform show -json`. */
  readonly lineage: string | null;
  readonly serial: number;
  /** A key for each managed resource, which stays the same when its address changes. */
  readonly resources: ReadonlySet<string>;
  readonly document: TerraformDocument;
}

const KEYS_OF_PLAN = ['planned_values', 'resource_changes', 'prior_state', 'configuration'];
/** All that `terraform show -json` prints for a state without resources. */
const KEYS_OF_EMPTY_STATE = ['format_version', 'terraform_version', 'checks'];

/** Throws DiagnosticError unless the text is a state. */
export function readState(text: string, path: string, isSensitive: IsSensitive): StateVersion {
  const root = parseDocument(text, path);
  const problem = isRawState(root) ? problemOfRaw(root) : problemOfShown(root);
  if (problem !== null) throw unreadable(path, problem);
  const { serial } = root;
  const document = documentOf(root, path, isSensitive);
  return {
    lineage: textAt(root, 'lineage') || null,
    serial: typeof serial === 'number' ? serial : 0,
    resources: new Set(document.instances.filter(({ isData }) => !isData).map(keyOf)),
    document,
  };
}

/** Some ids, such as a database instance's, are unique only within a project. */
function keyOf({ type, address, values }: Instance): string {
  const id = textAt(values, 'id') || address;
  return `${type} ${id.startsWith('projects/') ? '' : textAt(values, 'project')} ${id}`;
}

const NO_STATE = 'holds no Terraform state';
const DAMAGED = 'is a damaged state: its resources are not in the form that Terraform writes';

function problemOfRaw({ resources, lineage }: JsonObject): string | null {
  if (resources === undefined && lineage === undefined) return NO_STATE;
  const isWhole = isListOf(resources, ({ instances }) => isListOf(instances, () => true));
  return isWhole ? null : DAMAGED;
}

function problemOfShown(root: JsonObject): string | null {
  if (KEYS_OF_PLAN.some((key) => key in root)) return 'is a plan, not a state';
  const { values } = root;
  const isEmpty = Object.keys(root).every((key) => KEYS_OF_EMPTY_STATE.includes(key));
  if (isEmpty) return null;
  if (!('format_version' in root) || !isJsonObject(values)) return NO_STATE;
  if (Object.keys(values).some((key) => key !== 'outputs') && !('root_module' in values)) return NO_STATE;
  return isModule(values['root_module'] ?? {}) ? null : DAMAGED;
}

function isModule(module: Json): boolean {
  return (
    isJsonObject(module) && isListOf(module['resources'], () => true) && isListOf(module['child_modules'], isModule)
  );
}

/** A list that is left out is empty. */
function isListOf(list: Json | undefined, isWhole: (item: JsonObject) => boolean): boolean {
  const items = list ?? [];
  return Array.isArray(items) && items.every((item) => isJsonObject(item) && isWhole(item));
}
