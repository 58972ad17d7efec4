// The stacks of infra.yaml that `--all`, `--stacks` and `--env` select.
import { failure, shortList } from '../../core/diagnostics.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { orderOfStacks } from '../../playbook/config/stacks.ts';
import { type Flags, flagWords, STACKS_FLAGS } from '../flags.ts';
import { type Configuration, settingsOfStack } from './configuration.ts';

/** Needed stacks and earlier environments come first. Throws DiagnosticError. */
export function selectedNames(flags: Flags, config: Configuration): readonly string[] {
  const lasting = config.project === null ? [] : orderOfStacks(config.project.stacks);
  if (lasting.length === 0) {
    const detail =
      config.file === null
        ? 'There is no infra.yaml here.'
        : 'infra.yaml names no stack, apart from patterns and ephemeral ones.';
    throw failure(
      'USAGE',
      `${flagWords(flags, ...STACKS_FLAGS)[0]} selects nothing. ${detail}`,
      'list the stacks under stacks: in infra.yaml',
    );
  }
  const unknown = flags.stacks.find((name) => !lasting.includes(name));
  const named = [...flags.stacks, ...flags.environments.flatMap((name) => stacksOfEnvironment(config, name, lasting))];
  if (unknown === undefined) return flags.all ? lasting : lasting.filter((name) => named.includes(name));
  const detail = `infra.yaml names no non-ephemeral stack ${JSON.stringify(unknown)}. It names ${shortList(lasting)}.`;
  const isKnown = settingsOfStack(config, unknown) !== null;
  const hint = isKnown ? 'run that stack alone, with --stack' : didYouMean(unknown, lasting);
  throw failure('STACK_NOT_NAMED', detail, hint ?? 'add it to stacks: in infra.yaml');
}

function stacksOfEnvironment({ project }: Configuration, name: string, lasting: readonly string[]): readonly string[] {
  const stacks = project?.environments.get(name)?.stacks.filter((stack) => lasting.includes(stack));
  if (stacks === undefined) {
    const names = [...(project?.environments.keys() ?? [])];
    const known = names.length === 0 ? '' : ` It has ${shortList(names)}.`;
    const hint = lasting.includes(name) ? `that is a stack, so give --stack ${name}` : didYouMean(name, names);
    const detail = `infra.yaml has no environment ${JSON.stringify(name)}.${known}`;
    throw failure('CONFIG_INVALID', detail, hint ?? 'add it to environments: in infra.yaml');
  }
  if (stacks.length > 0) return stacks;
  const detail = `Under --rules-from, the environment ${name} has no stack: a stack changes its environment only once that is merged.`;
  throw failure('CONFIG_INVALID', detail, 'change infra.yaml in one pull request, and the pipeline in the next');
}
