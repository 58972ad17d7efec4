import { dirname, join } from 'node:path';
import type { Inherited } from '../../core/documents/short-form.ts';
import { type JsonObject, objectOf } from '../../core/values/value.ts';
import { expandGlobs } from '../../playbook/files/globs.ts';
import { textIfReadable } from '../../playbook/files/playbook-files.ts';
import { Findings } from '../../playbook/yaml/diagnostic-collector.ts';
import { literalValue } from '../../playbook/yaml/parse-with-schema.ts';
import { readYaml } from '../../playbook/yaml/read.ts';
import { filled } from '../../playbook/yaml/tree.ts';
import type { Configuration } from './configuration.ts';

export async function inheritedFrom(config: Configuration): Promise<Inherited> {
  const { stack, project } = config;
  const input = filled(project?.defaults ?? null, 'input');
  // A template may give any input.
  const defaultInputs = input === null ? [] : input.kind === 'map' ? [...input.entries.keys()] : ['project'];
  return { usualStack: stack, defaultInputs, stackVariables: await stackVariables(config) };
}

/** A file may be missing or empty before the first import. The plan reports that. */
async function stackVariables({ file, selected }: Configuration): Promise<JsonObject> {
  const variables = {};
  if (file === null || selected === null) return variables;
  for (const pattern of selected.workloads)
    for (const path of await expandGlobs(dirname(file), [pattern])) {
      const text = await textIfReadable(join(dirname(file), path));
      const tree = text === null ? null : readYaml(text, path, new Findings());
      if (tree !== null) Object.assign(variables, objectOf(literalValue(tree)));
    }
  return variables;
}
