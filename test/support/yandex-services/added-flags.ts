import { eachLeaf } from '../../../src/core/value-paths.ts';
import type { Json } from '../../../src/core/values/value.ts';

interface Step {
  readonly action: string | null;
  readonly desired: unknown;
  readonly diagnostics: readonly { readonly detail: string }[];
  readonly would_call: readonly object[];
}

/** The flags that no input gives by its name or value, each with the reason why a plan need not name it. */
const REASONS: Readonly<Record<string, string>> = {
  '--profile --folder-id --cloud-id --format --no-browser --retry --async': 'says where and how the command runs',
  '--output': 'keeps a private key off the terminal',
  '--name --cluster-id --version-id --role --subject --record': 'names what the step changes',
  '--description --tags': "carries infra's own marks, beside the declared values",
  '--new-name --new-description --new-cron-expression --postgresql-version --lc-type --range --disable --enable':
    'is an input by another name',
  '--network-ids --source-image-id --invoke-function-id --invoke-function-service-account-id':
    'is a declared reference',
  '--payload --password-from-stdin --secret --encryption --remove-encryption': 'is a declared secret or key',
  '--master-location --location --network-interface --external-ipv4 --metadata': 'joins several inputs',
  '--listener --target --host --extensions --permissions --route --rule --add-rule --delete-rule-id':
    'is an element of a declared list',
  '--attach-disk --use-boot-disk': 'attaches a declared disk, and leaves its deletion to its own step',
  '--sls-storage-size --sls-throttling-rcu --sls-enable-throttling-rcu --sls-provisioned-rcu':
    'is a declared limit, or keeps the live one',
  '--serverless': 'is the only mode that the kind has',
  '--network-interface-index --nat-address': 'is the declared address, on the one interface that a step declares',
  '--disk-id': 'is a declared disk',
  '--user --database': 'BUILT_IN_PARTS says it',
  '--delete-after': 'CONTENTS_GO says it',
};

const wordsOf = (text: string) => text.toLowerCase().match(/[a-z]{3,}|\d+/g) ?? [];

/** The flags of a plan's commands that come from no input, that the plan does not name, and that have no reason. */
export function unexplainedFlags(steps: readonly Step[]): string[] {
  const excused = Object.keys(REASONS).flatMap((flags) => flags.split(' '));
  const flags = steps.flatMap(({ action, desired, diagnostics, would_call: calls }) => {
    const declared = new Set<string>();
    eachLeaf(desired as Json, (leaf, keys) => {
      for (const word of wordsOf(`${keys.join(' ')} ${leaf}`)) declared.add(word);
    });
    const isExplained = (flag: string) =>
      excused.includes(flag) ||
      wordsOf(flag).every((word) => declared.has(word)) ||
      diagnostics.some(({ detail }) => detail.includes(flag));
    return calls
      .flatMap((call) => ('argv' in call ? (call.argv as string[]) : []))
      .filter((word) => word.startsWith('--'))
      .map((word) => word.replace(/=.*/, ''))
      .filter((flag) => !isExplained(flag))
      .map((flag) => `${action} ${flag}`);
  });
  return [...new Set(flags)].sort();
}
